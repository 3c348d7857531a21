package io.otedama.gateway.view;

import org.jspecify.annotations.Nullable;

/** Converts the engine's timestamps, in which 0 means never, to the API's, in which null does. */
final class EpochMillis {
    private EpochMillis() {}

    /** The engine says 0 for never, JSON says null. */
    static @Nullable Long orNull(long epochMillis) {
        return epochMillis <= 0 ? null : epochMillis;
    }
}
