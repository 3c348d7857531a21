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
final class RequestPace {
    /**
     * Valid shares may arrive at this multiple of the rate limit, which is more than a CPU miner finds even if every
     * hash is a share.
     */
    static final int SHARE_FACTOR = 100;

    private final StratumLimits limits;
    private final TokenBucket requests;
    private @Nullable TokenBucket sharesAbove; // Created lazily, because few connections need it.
    private boolean owed; // The last request exceeded the limit and has not been charged yet.
    private boolean mining;

    RequestPace(StratumLimits limits, long nowNs) {
        this.limits = limits;
        this.requests = new TokenBucket(limits.requestBurst(), limits.maxRequestsPerSecond(), nowNs);
    }

    /** Returns whether the next request may be read. */
    boolean isReady(long nowNs) {
        owed = owed && !requests.tryTake(1, nowNs);
        return !owed && (mining || requests.waitNs(1, nowNs) == 0);
    }

    /** Charges a request against the limit. Call before handling it. */
    void onRequest(long nowNs) {
        owed = !requests.tryTake(1, nowNs);
        mining = false;
    }

    /** Returns whether the current request exceeds the limit. */
    boolean isExceeded() {
        return owed;
    }

    /**
     * Records that the current request was a share.
     *
     * @param verdict the engine's immediate verdict
     * @param solution whether the share is known to solve a block
     */
    void onShare(ShareVerdict verdict, boolean solution, long nowNs) {
        boolean judged = solution || verdict == ShareVerdict.OVERLOADED || verdict.reason() == RejectReason.STALE;
        if (owed && judged) {
            owed = !sharesAbove(nowNs).tryTake(1, nowNs);
        }
        mining = !owed && (judged || verdict == ShareVerdict.PENDING);
    }

    private TokenBucket sharesAbove(long nowNs) {
        if (sharesAbove == null) {
            sharesAbove = new TokenBucket(times(limits.requestBurst()), times(limits.maxRequestsPerSecond()), nowNs);
        }
        return sharesAbove;
    }

    private static long times(long limit) {
        return Math.min(limit * SHARE_FACTOR, TokenBucket.MAX_TOKENS);
    }
}
