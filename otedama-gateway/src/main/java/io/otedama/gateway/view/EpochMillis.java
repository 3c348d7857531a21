package io.otedama.gateway.view;

import org.jspecify.annotations.Nullable;

/**
 * Converts timestamps for the API. The pool engine uses 0 to mean "never", whereas the API uses null.
 */
final class EpochMillis {
    private EpochMillis() {}

    /** The engine says 0 for never, JSON says null. */
    static @Nullable Long orNull(long epochMillis) {
        return epochMillis <= 0 ? null : epochMillis;
    }
}
