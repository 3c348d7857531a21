package io.otedama.stratum.loop;

import io.otedama.metrics.RejectReason;
import io.otedama.security.TokenBucket;
import io.otedama.share.ShareVerdict;
import io.otedama.stratum.transport.StratumLimits;
import org.jspecify.annotations.Nullable;

/**
 * The request rate limiter of one connection. Delaying reads would make shares stale and hold back blocks, so a
 * connection above the limit is still read while it sends only valid shares; those are rejected unless they solve a
 * block. Confined to the event loop.
 *
 * <p>After a share that is valid, stale or solves a block, and that was cheap to validate, the next request is read
 * immediately, up to {@value #SHARE_FACTOR} times the configured rate. After any other request, reading pauses until
 * the rate limit allows another one.
 */
final class RequestRateLimiter {
    /**
     * Valid shares may arrive at this multiple of the rate limit, which is more than a CPU miner finds even if every
     * hash is a share.
     */
    static final int SHARE_FACTOR = 100;

    private final StratumLimits limits;
    private final TokenBucket requests;
    private @Nullable TokenBucket excessShares; // Created lazily, because few connections need it.
    private boolean tokenOwed; // The last request exceeded the limit and has not been charged yet.
    private boolean lastWasValidShare;
    private int extraTokensOwed;

    RequestRateLimiter(StratumLimits limits, long nowNs) {
        this.limits = limits;
        this.requests = new TokenBucket(limits.requestBurst(), limits.maxRequestsPerSecond(), nowNs);
    }

    /** Returns whether the next request may be read. */
    boolean isReady(long nowNs) {
        while (extraTokensOwed > 0) {
            if (!requests.tryTake(1, nowNs)) {
                return false;
            }
            extraTokensOwed--;
        }
        tokenOwed = tokenOwed && !requests.tryTake(1, nowNs);
        return !tokenOwed && (lastWasValidShare || requests.waitNs(1, nowNs) == 0);
    }

    /** Charges a request against the limit. Call before handling it. */
    void onRequest(long nowNs) {
        tokenOwed = !requests.tryTake(1, nowNs);
        lastWasValidShare = false;
    }

    /** Charges the current request as this many more. The next one is read when they are paid for. */
    void onExtraRequests(int count) {
        extraTokensOwed += count;
    }

    /** Returns whether the current request exceeds the limit. */
    boolean isExceeded() {
        return tokenOwed;
    }

    /**
     * Records that the current request was a share.
     *
     * @param verdict the engine's immediate verdict
     * @param solvesBlock whether the share is known to solve a block
     */
    void onShare(ShareVerdict verdict, boolean solvesBlock, long nowNs) {
        boolean exempt = solvesBlock || verdict == ShareVerdict.OVERLOADED || verdict.reason() == RejectReason.STALE;
        if (tokenOwed && exempt) {
            tokenOwed = !excessShares(nowNs).tryTake(1, nowNs);
        }
        lastWasValidShare = !tokenOwed && (exempt || verdict == ShareVerdict.PENDING);
    }

    private TokenBucket excessShares(long nowNs) {
        if (excessShares == null) {
            excessShares = new TokenBucket(scaled(limits.requestBurst()), scaled(limits.maxRequestsPerSecond()), nowNs);
        }
        return excessShares;
    }

    private static long scaled(long limit) {
        return Math.min(limit * SHARE_FACTOR, TokenBucket.MAX_TOKENS);
    }
}
