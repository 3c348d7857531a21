/**
 * The S3 target of a continuous backup. Start at {@link io.otedama.s3.S3Target}.
 *
 * <pre>
 * S3Target ------&gt; S3Client -------&gt; HttpTransport --&gt; the server
 * objects and      signatures and    deadlines, size limits,
 * listings         retries           interruption
 * </pre>
 *
 * <p>{@code Diagnosis} turns each failure into a cause and a remedy. An unexpected response is always a failure: it is
 * never taken for a missing object or for the end of a listing, because a pool would then trust an incomplete backup.
 */
@NullMarked
package io.otedama.s3;

import org.jspecify.annotations.NullMarked;
