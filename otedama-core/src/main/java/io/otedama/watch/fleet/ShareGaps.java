package io.otedama.watch.fleet;

import java.util.concurrent.TimeUnit;

/**
 * How long bad luck can keep one worker without a share. Not thread-safe.
 *
 * <p>Shares are a Poisson process whose rate is only estimated. After n shares in the time t, the next takes longer than x with
 * the probability (1 + x / t)^-n. The limit is the x at which that is exp(-{@value #SURPRISE}), once in 500 million shares: 23
 * average gaps for a known worker, and more for a new one.
 */
final class ShareGaps {
    private static final double SURPRISE = 20;

    /** Few enough to follow a worker that slows down. */
    private static final double RECENT_SHARES = 64;

    /** Without this, a worker that hangs after its first shares would be excused for years. */
    private static final double MAX_GAPS = 500;

    /** The longest silence that is excused only because little is known about the worker. */
    static final long MAX_DOUBT_MS = TimeUnit.DAYS.toMillis(1);

    private final ShareWindow recent = new ShareWindow();
    private double limitMs;

    /** @param nextHashes the work that the next share is expected to take */
    void add(double millis, double hashes, double squaredHashes, double nextHashes) {
        recent.add(millis, hashes, squaredHashes);
        recent.fadeTo(RECENT_SHARES, 0);
        double rate = recent.hashesPerMilli();
        double gaps = Math.min(recent.shares() * Math.expm1(SURPRISE / recent.shares()), MAX_GAPS);
        double gapMs = rate > 0 ? Math.max(nextHashes, recent.shareHashes()) / rate : 0;
        limitMs = Math.min(gaps * gapMs, Math.max((double) MAX_DOUBT_MS, SURPRISE * gapMs));
    }

    double limitMs() {
        return limitMs;
    }

    double shareHashes() {
        return recent.shareHashes();
    }
}
