package io.otedama.security;

import io.otedama.annotation.Internal;

/**
 * Counts one connection's malformed lines or invalid shares as strikes, and forgives one every {@code forgetNs}. A
 * client that errs rarely is never disconnected; one that errs faster than that soon is. Not thread-safe. Time is
 * passed in, and a clock that steps back counts as no elapsed time.
 *
 * <p>The verdict is {@code NONE} below {@code warnAt} strikes, {@code WARN} from {@code warnAt} strikes, and {@code
 * CLOSE} from {@code closeAt} strikes.
 */
@Internal
public final class StrikeCounter {
    private static final long MAX_DEBT_NS = Long.MAX_VALUE / 4;

    private final int warnAt;
    private final int closeAt;
    private final long forgetNs;
    private long debtNs;
    private long lastNs;

    /**
     * Creates a counter with no strikes.
     *
     * @param warnAt the number of strikes from which the verdict is WARN, at least 1
     * @param closeAt the number of strikes from which the verdict is CLOSE, at least {@code warnAt}
     * @param forgetNs the nanoseconds after which one strike expires, at least 1
     * @param nowNs monotonic time in nanoseconds
     * @throws IllegalArgumentException if a limit is out of range
     */
    public StrikeCounter(int warnAt, int closeAt, long forgetNs, long nowNs) {
        if (warnAt < 1 || closeAt < warnAt || forgetNs < 1 || forgetNs > MAX_DEBT_NS / closeAt) {
            throw new IllegalArgumentException(
                    "invalid strike limits: need 1 <= warnAt <= closeAt and closeAt * forgetNs below 73 years, found "
                            + warnAt + ", " + closeAt + ", " + forgetNs + " ns");
        }
        this.warnAt = warnAt;
        this.closeAt = closeAt;
        this.forgetNs = forgetNs;
        this.lastNs = nowNs;
    }

    /** Adds one strike and returns the verdict. */
    public StrikeVerdict strike(long nowNs) {
        return strike(1, nowNs);
    }

    /**
     * Adds several strikes and returns the verdict. The count is capped at {@code closeAt}, so all strikes expire
     * within a bounded time.
     */
    public StrikeVerdict strike(int strikes, long nowNs) {
        decay(nowNs);
        long headroomNs = closeAt * forgetNs - debtNs;
        debtNs += strikes > headroomNs / forgetNs ? headroomNs : Math.max(strikes, 0) * forgetNs;
        return verdict();
    }

    /** Returns the verdict at {@code nowNs} without adding a strike. */
    public StrikeVerdict verdict(long nowNs) {
        decay(nowNs);
        return verdict();
    }

    /** Returns the number of unexpired strikes, rounded up. */
    public int strikes(long nowNs) {
        decay(nowNs);
        return strikes();
    }

    private void decay(long nowNs) {
        long elapsedNs = Math.max(nowNs - lastNs, 0);
        lastNs = nowNs;
        debtNs = Math.max(debtNs - elapsedNs, 0);
    }

    private int strikes() {
        return (int) ((debtNs + forgetNs - 1) / forgetNs);
    }

    private StrikeVerdict verdict() {
        int strikes = strikes();
        if (strikes >= closeAt) {
            return StrikeVerdict.CLOSE;
        }
        return strikes >= warnAt ? StrikeVerdict.WARN : StrikeVerdict.NONE;
    }
}
