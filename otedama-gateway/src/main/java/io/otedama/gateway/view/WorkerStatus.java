package io.otedama.gateway.view;

import io.otedama.WorkerSnapshot;
import io.otedama.metrics.RejectReason;
import io.otedama.metrics.WorkerActivity;
import io.otedama.metrics.WorkerCondition.State;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Whether a worker is earning, and if not, why. Declared in display order: those that need attention come first. */
public enum WorkerStatus {
    /** Connected, but its shares are being rejected. */
    REJECTED,
    /** Not connected. */
    OFFLINE,
    /** Connected, but without an accepted share for so long that the pool judges it offline. */
    IDLE,
    /** Logged in recently, and has not had a share accepted yet. */
    STARTING,
    /** Connected and submitting valid shares. */
    ONLINE,
    /** Dismissed, or offline for over a week and presumably taken out of service. */
    RETIRED;

    /** Applies only to a worker that the pool has not judged, as in the report of an older version. */
    private static final Duration IDLE_AFTER = Duration.ofMinutes(10);

    private static final Duration RETIRED_AFTER = Duration.ofDays(7);

    /**
     * The number of consecutive rejections that marks a worker as rejected. A healthy worker can have a few stale
     * shares in a row around a new block.
     */
    private static final int CONSECUTIVE_REJECTIONS = 5;

    public static WorkerStatus of(WorkerSnapshot worker, long nowMillis) {
        long inactiveMillis = nowMillis - lastActiveMillis(worker);
        State state = worker.activity().condition().state();
        if (state == State.DISMISSED) {
            return RETIRED;
        }
        if (!worker.connected()) {
            return inactiveMillis < RETIRED_AFTER.toMillis() ? OFFLINE : RETIRED;
        }
        boolean neverAccepted = worker.acceptedShares() == 0;
        // A report from an older pool has no login times.
        boolean idle = state == State.UNKNOWN
                ? lastActiveMillis(worker) > 0 && inactiveMillis >= IDLE_AFTER.toMillis()
                : state == State.OFFLINE;
        long rejected =
                neverAccepted ? worker.rejectedShares() : worker.activity().rejectedInARow();
        if (rejected >= CONSECUTIVE_REJECTIONS || (rejected > 0 && (neverAccepted || idle))) {
            return REJECTED;
        }
        if (idle) {
            return IDLE;
        }
        return neverAccepted ? STARTING : ONLINE;
    }

    /** Returns the time of the last accepted share or, if there was none, of the first login. */
    static long lastActiveMillis(WorkerSnapshot worker) {
        return worker.lastShareMillis() > 0
                ? worker.lastShareMillis()
                : worker.activity().firstLoginMillis();
    }

    /** Returns the position in the display order. */
    @SuppressWarnings("EnumOrdinal") // The ordinal is stored only in short-lived cursors.
    int rank() {
        return ordinal();
    }

    boolean needsAttention() {
        return this == REJECTED || this == OFFLINE || this == IDLE;
    }

    /** Returns the likely cause and what the miner can do, or null if the status needs no explanation. */
    @Nullable
    String reason(WorkerActivity activity) {
        return switch (this) {
            case REJECTED ->
                describeRejection(Objects.requireNonNullElse(activity.lastRejection(), RejectReason.OTHER));
            case IDLE ->
                "Connected, but not submitting shares. Check that it is hashing and that its difficulty is not too high.";
            case OFFLINE ->
                activity.condition().state() == State.EXCUSED
                        ? "Not seen since an interruption at the pool. The miner itself may be fine."
                        : null;
            default -> null;
        };
    }

    private static String describeRejection(RejectReason reason) {
        return switch (reason) {
            case STALE -> "Shares rejected as stale. Check the network connection, then restart the miner.";
            case DUPLICATE -> "Shares rejected as duplicates. Restart the miner or update its firmware.";
            case LOW_DIFFICULTY -> "Shares rejected for low difficulty. Check the algorithm, and reduce any overclock.";
            case MALFORMED -> "Shares rejected for an invalid time, version or extranonce. Update the firmware.";
            case OTHER -> "Shares rejected. The miner's log shows the error.";
        };
    }
}
