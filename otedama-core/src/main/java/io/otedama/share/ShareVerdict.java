package io.otedama.share;

import io.otedama.metrics.RejectReason;

/**
 * The result of validating a share. Codes and messages are those of Stratum V1: 20 other, 21 job not found or stale,
 * 22 duplicate, 23 low difficulty, 24 unauthorized, 25 not subscribed.
 */
public enum ShareVerdict {
    ACCEPTED(0, "accepted"),
    /** In the pipeline; the real verdict follows through the {@code ReplyQueue}. */
    PENDING(0, "pending"),
    JOB_NOT_FOUND(21, "job not found"),
    STALE(21, "stale job"),
    DUPLICATE(22, "duplicate share"),
    LOW_DIFFICULTY(23, "low difficulty share"),
    UNAUTHORIZED(24, "unauthorized worker"),
    NOT_SUBSCRIBED(25, "not subscribed"),
    BAD_EXTRANONCE2(20, "extranonce2 has the wrong size"),
    TIME_TOO_OLD(20, "ntime is before the job's minimum time"),
    TIME_TOO_NEW(20, "ntime is too far ahead"),
    BAD_VERSION_BITS(20, "version bits outside the negotiated mask"),
    DUPLICATE_FILTER_FULL(20, "too many shares on this block, wait for the next"),
    JOURNAL_UNAVAILABLE(20, "share could not be recorded, try again"),
    RESERVE_SPENT(20, "the pool's reserve is spent, shares cannot be paid at the moment"),
    OVERLOADED(20, "too many shares per second"),
    STOPPING(20, "pool is stopping"),
    /** The job has expired, but every work source is down, so the miner has no newer one. */
    NO_WORK(21, "the pool has no valid work at the moment"),
    /** The hash that the miner sent with the share is not the share's hash. */
    WRONG_RESULT(20, "the submitted hash is wrong");

    private final int code;
    private final String message;

    ShareVerdict(int code, String message) {
        this.code = code;
        this.message = message;
    }

    /** Returns the Stratum V1 error code, or 0 if there is none. */
    public int code() {
        return code;
    }

    public String message() {
        return message;
    }

    public boolean isAccepted() {
        return this == ACCEPTED;
    }

    /** Returns true if the share was valid: it was credited, or a problem of the pool prevented that. */
    public boolean isGoodWork() {
        return switch (this) {
            case ACCEPTED, DUPLICATE_FILTER_FULL, JOURNAL_UNAVAILABLE, RESERVE_SPENT -> true;
            default -> false;
        };
    }

    /** Returns the category of a rejection. An unknown job counts as stale, because it has usually expired. */
    public RejectReason reason() {
        return switch (this) {
            case JOB_NOT_FOUND, STALE -> RejectReason.STALE;
            case DUPLICATE -> RejectReason.DUPLICATE;
            case LOW_DIFFICULTY -> RejectReason.LOW_DIFFICULTY;
            case WRONG_RESULT, BAD_EXTRANONCE2, BAD_VERSION_BITS, TIME_TOO_OLD, TIME_TOO_NEW -> RejectReason.MALFORMED;
            default -> RejectReason.OTHER;
        };
    }
}
