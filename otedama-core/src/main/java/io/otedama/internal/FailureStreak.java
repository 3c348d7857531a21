package io.otedama.internal;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Tells a check that has been unable to verify for five minutes from one that has failed briefly. Thread-safe. */
public final class FailureStreak {
    private static final long TOLERANCE_NS = TimeUnit.MINUTES.toNanos(5);

    private @Nullable Long sinceNs;
    private @Nullable String lasting;

    public FailureStreak() {}

    public synchronized void onFailure(long nowNs, String reason) {
        if (sinceNs == null) {
            sinceNs = nowNs;
        } else if (nowNs - sinceNs >= TOLERANCE_NS) {
            lasting = reason;
        }
    }

    public synchronized void onSuccess() {
        sinceNs = null;
        lasting = null;
    }

    /** Returns the latest reason, once every attempt has failed for that long. */
    public synchronized Optional<String> lasting() {
        return Optional.ofNullable(lasting);
    }
}
