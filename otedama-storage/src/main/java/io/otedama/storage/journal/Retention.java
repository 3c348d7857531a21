package io.otedama.storage.journal;

import io.otedama.error.ConfigurationException;
import java.time.Duration;

/**
 * Determines which old segments are deleted when a new one starts. Regardless of this policy, records protected by
 * {@code retain} are kept, and nothing is deleted until {@code retain} has been called.
 *
 * @param newerSegments a segment is kept while at most this many newer ones exist
 * @param age a segment is also kept while its last record may be younger than this
 */
public record Retention(int newerSegments, Duration age) {
    /** Keeps all segments forever. */
    public static final Retention KEEP_ALL = new Retention(Integer.MAX_VALUE, Duration.ZERO);

    public Retention {
        if (newerSegments < 1 || age.isNegative()) {
            throw new ConfigurationException(
                    "journal retention",
                    newerSegments + " newer segments and an age of " + age + " are out of range",
                    "Keep at least 1 segment, and use an age of 0 or more.");
        }
    }

    /** Keeps this many segments in addition to the newest one. */
    public static Retention segments(int newerSegments) {
        return new Retention(newerSegments, Duration.ZERO);
    }

    /** Keeps segments that are younger than {@code age}. */
    public static Retention younger(Duration age) {
        return new Retention(1, age);
    }
}
