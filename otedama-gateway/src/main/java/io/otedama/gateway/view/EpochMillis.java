package io.otedama.gateway.view;

import org.jspecify.annotations.Nullable;

/** Moments in JSON: milliseconds since 1970. */
final class EpochMillis {
    private EpochMillis() {}

    /** The engine says 0 for never, JSON says null. */
    static @Nullable Long orNull(long epochMillis) {
        return epochMillis <= 0 ? null : epochMillis;
    }
}
