package io.otedama.pool.backup;

import io.otedama.internal.Log;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The age and the outcome of this writer's {@link BackupProof}. Thread-safe. */
final class ProofStatus {
    private static final Log LOG = Log.of(ProofStatus.class);
    private static final Duration TOLERATED_AGE = BackupUpkeep.PROOF_INTERVAL.multipliedBy(3);

    private final PoolClock clock;
    private boolean hasPassed;

    /** The time of the last proof that passed, or else of the start. */
    private long passedNs;

    private @Nullable String failure;

    /** One lost request is no health issue, so the first attempt that does not finish is not reported. */
    private boolean isReported;

    ProofStatus(PoolClock clock) {
        this.clock = clock;
        this.passedNs = clock.nanoTime();
    }

    synchronized void onPassed() {
        hasPassed = true;
        passedNs = clock.nanoTime();
        failure = null;
        isReported = false;
    }

    synchronized void onUnfinished(String reason) {
        isReported = failure != null;
        failure = reason;
        if (isReported) {
            LOG.warn("The backup's restore test failed, and will be retried: {}", reason);
        }
    }

    synchronized void onDamage(String damage) {
        isReported = true;
        failure = damage;
    }

    synchronized boolean hasFailed() {
        return failure != null;
    }

    /** Returns the time since a proof last passed; empty if none has. */
    synchronized Optional<Duration> age() {
        return hasPassed ? Optional.of(unprovenTime()) : Optional.empty();
    }

    private Duration unprovenTime() {
        return Duration.ofNanos(clock.nanoTime() - passedNs);
    }

    synchronized boolean isProblem() {
        return isReported || unprovenTime().compareTo(TOLERATED_AGE) > 0;
    }

    synchronized String describe() {
        return (hasPassed
                        ? "a restore test passed " + unprovenTime().toMinutes() + " min ago"
                        : "no restore test has passed since the start")
                + (failure == null ? "" : "; the latest failed: " + failure);
    }
}
