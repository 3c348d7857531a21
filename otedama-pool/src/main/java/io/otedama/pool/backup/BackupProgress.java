package io.otedama.pool.backup;

import io.otedama.error.PoolException;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.PoolClock;
import io.otedama.spi.StorePosition;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * How far a continuous backup is, and what keeps it back. A record counts as backed up when the log has it and a complete base
 * precedes it. Thread-safe; futures are completed outside the lock, and after the position has advanced.
 */
final class BackupProgress {
    private static final String NAME = "backup";
    private static final Duration TOLERATED_LAG = Duration.ofMinutes(1);

    /** The least time that an upload may take, on top of a long interval. */
    private static final Duration UPLOAD_ALLOWANCE = Duration.ofSeconds(30);

    private final PoolClock clock = PoolClock.system();
    private final String location;
    private final Duration toleratedLag;
    private volatile StorePosition backedUp;
    private StorePosition logged = StorePosition.NONE;
    private boolean hasBase;
    private boolean wasComplete;
    private CompletableFuture<Void> base = new CompletableFuture<>();

    /** Everything that was durable at this time is in the log. */
    private long loggedAsOfNs = clock.nanoTime();

    private long backedUpAsOfNs = loggedAsOfNs;
    private String incompleteness = "";
    private @Nullable String logFailure;
    private @Nullable String baseFailure;

    /** @param known what an earlier run has backed up to this location */
    BackupProgress(String location, Duration interval, StorePosition known) {
        this.location = location;
        this.backedUp = known;
        Duration slowest = interval.plus(UPLOAD_ALLOWANCE);
        this.toleratedLag = slowest.compareTo(TOLERATED_LAG) > 0 ? slowest : TOLERATED_LAG;
    }

    StorePosition backedUp() {
        return backedUp;
    }

    /**
     * Called with the end of the log when it is claimed. That end does not count until this writer has continued it: its own
     * writer may have been superseded before confirming it, by one whose upload from an earlier object is still on its way.
     */
    synchronized void onClaimed(StorePosition end) {
        logged = end.sequence() < backedUp.sequence() ? end : backedUp;
    }

    /** Called with the end of the log after each confirmed upload. */
    synchronized void onLogged(StorePosition position) {
        logged = position;
        advance();
    }

    /** Called when the log has everything that was durable at a time. */
    synchronized void onCaughtUp(long asOfNs) {
        loggedAsOfNs = asOfNs;
        logFailure = null;
        advance();
    }

    private void advance() {
        if (hasBase) {
            backedUp = logged;
            backedUpAsOfNs = loggedAsOfNs;
        }
    }

    synchronized void onLogFailure(String message) {
        logFailure = message;
    }

    void onComplete() {
        CompletableFuture<Void> waiting;
        synchronized (this) {
            hasBase = true;
            wasComplete = true;
            incompleteness = "";
            baseFailure = null;
            advance();
            waiting = base;
        }
        waiting.complete(null);
    }

    synchronized void onIncomplete(String problem) {
        incompleteness = problem;
        if (hasBase) {
            hasBase = false;
            base = new CompletableFuture<>();
        }
    }

    /** Fails those who wait for a base. */
    void onBaseFailure(PoolException failure) {
        CompletableFuture<Void> waiting = null;
        synchronized (this) {
            baseFailure = failure.getMessage();
            if (!hasBase) {
                waiting = base;
                base = new CompletableFuture<>();
            }
        }
        if (waiting != null) {
            waiting.completeExceptionally(failure);
        }
    }

    synchronized void onMaintained() {
        baseFailure = null;
    }

    /** Returns a future that completes when there is a complete base, or fails with the next attempt to write one. */
    synchronized CompletableFuture<Void> base() {
        return base;
    }

    synchronized boolean hasBase() {
        return hasBase;
    }

    /** @param durable the journal's last durable record */
    synchronized Duration lag(long durable) {
        boolean hasAll = hasBase && logFailure == null && backedUp.sequence() >= durable;
        return hasAll ? Duration.ZERO : Duration.ofNanos(clock.nanoTime() - backedUpAsOfNs);
    }

    synchronized boolean isCurrent(long durable) {
        return hasBase && lag(durable).compareTo(toleratedLag) < 0;
    }

    synchronized ComponentHealth health(long durable) {
        Duration lag = lag(durable);
        return describe(lag).with("backedUpSequence", backedUp.sequence()).with("lagSeconds", lag.toSeconds());
    }

    private ComponentHealth describe(Duration lag) {
        boolean isLate = lag.compareTo(toleratedLag) >= 0;
        if (logFailure == null && !incompleteness.isEmpty() && (isLate || wasComplete)) {
            return ComponentHealth.degraded(
                            NAME,
                            location + " cannot be restored: " + incompleteness
                                    + (baseFailure == null ? "; a new base is being uploaded" : "; " + baseFailure))
                    .because(
                            "BACKUP_INCOMPLETE",
                            "the continuous backup lacks objects that a restore needs, and payouts wait for it",
                            "Wait while the pool uploads a new base, and fix any failure that the detail names. Make"
                                    + " sure that nothing else deletes objects, such as a bucket's lifecycle rule.");
        }
        if (isLate) {
            return ComponentHealth.degraded(
                            NAME,
                            "the backup is " + lag.toSeconds() + " s behind: "
                                    + (logFailure == null ? location + " is slow or does not respond" : logFailure))
                    .because(
                            "BACKUP_BEHIND",
                            "the continuous backup is behind, and payouts wait for it",
                            "Make the backup's target available; the pool catches up by itself. To pay meanwhile, set"
                                    + " another backup.to, or backup: none, and restart.");
        }
        String failure = logFailure == null ? baseFailure : logFailure;
        return ComponentHealth.up(
                NAME,
                "record " + backedUp.sequence() + " is backed up to " + location
                        + (failure == null ? "" : "; retrying: " + failure));
    }
}
