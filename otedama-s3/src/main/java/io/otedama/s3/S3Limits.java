package io.otedama.s3;

import java.time.Duration;

/**
 * How long an {@link S3Target} waits.
 *
 * @param silence the longest wait for a connection, or for the next byte of a response
 * @param call the longest duration of one method, with all its pages and retries
 * @param firstRetry the pause before the first retry, which then doubles
 */
record S3Limits(Duration silence, Duration call, Duration firstRetry) {
    /** Three minutes suffice to transfer the largest object at 50 kB/s. */
    static final S3Limits DEFAULT = new S3Limits(Duration.ofSeconds(20), Duration.ofMinutes(3), Duration.ofMillis(250));
}
