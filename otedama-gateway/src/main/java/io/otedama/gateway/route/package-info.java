/**
 * The API's request handlers, one class per family of routes.
 *
 * <pre>
 *   ApiRequest --&gt; a route --&gt; CoinViews: the coin that the request names --&gt; a record of gateway.view, or a Reply
 * </pre>
 *
 * <p>{@code openapi.json} describes every route, and a test keeps the two consistent.
 */
@NullMarked
package io.otedama.gateway.route;

import org.jspecify.annotations.NullMarked;
