/**
 * The HTTP layer: request parsing, access control, limits, responses and errors. Nothing blocks an event loop; handlers that
 * call the pool or its store run on a few worker threads with a bounded queue.
 *
 * <pre>
 *   connection --> ConnectionWatch     how many, and how long a request may take to arrive
 *   request    --> RequestLimit        how often from one address                        429
 *              --> OriginRule          whether another site's page sent it               403
 *              --> FailureThrottle     whether that address is guessing                  429
 *              --> RequestPools        bounded; when it is full                          503
 *                    Authenticator --> AccessRule --> ApiRoute's handler --> Reply       401, 403, …
 *              &lt;-- ReplyWriter         JSON, ETag, 304, problem+json, security headers
 * </pre>
 *
 * <p>The handlers are in {@code gateway.route}.
 */
@NullMarked
package io.otedama.gateway.http;

import org.jspecify.annotations.NullMarked;
