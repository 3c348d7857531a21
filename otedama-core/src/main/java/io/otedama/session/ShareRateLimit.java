package io.otedama.session;

import java.util.concurrent.TimeUnit;

/** Detects a session that sends more than one share a second. Confined to the session's event loop. */
final class ShareRateLimit {
    /** The sample size, large enough that a miner at half the limit rarely exceeds it by chance. */
    private static final int SAMPLE_SHARES = 32;

    private static final long SAMPLE_NS = TimeUnit.SECONDS.toNanos(SAMPLE_SHARES);

    private long sampleStartNs;
    private int shares;

    ShareRateLimit(long nowNs) {
        sampleStartNs = nowNs;
    }

    /** Counts a share, and returns whether it completes a sample that was too fast. */
    boolean isExceededByShareAt(long nowNs) {
        if (++shares < SAMPLE_SHARES) {
            return false;
        }
        boolean exceeded = nowNs - sampleStartNs < SAMPLE_NS;
        sampleStartNs = nowNs;
        shares = 0;
        return exceeded;
    }
}
