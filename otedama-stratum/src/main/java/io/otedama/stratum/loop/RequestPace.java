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
    /** So many times the limit may come as honest shares: more than a processor finds where every hash is one. */
    static final int SHARE_FACTOR = 100;

    private final StratumLimits limits;
    private final TokenBucket requests;
    private @Nullable TokenBucket sharesAbove; // few connections ever need it
    private boolean owed; // the last request was above the limit, and is not counted yet
    private boolean mining;

    RequestPace(StratumLimits limits, long nowNs) {
        this.limits = limits;
        this.requests = new TokenBucket(limits.requestBurst(), limits.maxRequestsPerSecond(), nowNs);
    }

    /** Whether the next request may be read. */
    boolean isReady(long nowNs) {
        owed = owed && !requests.tryTake(1, nowNs);
        return !owed && (mining || requests.waitNs(1, nowNs) == 0);
    }

    /** A request is about to be handled. */
    void onRequest(long nowNs) {
        owed = !requests.tryTake(1, nowNs);
        mining = false;
    }

    /** Whether the request that is being handled is above the limit. */
    boolean isExceeded() {
        return owed;
    }

    /**
     * That request was a share.
     *
     * @param verdict what the engine has said at once
     * @param solution it is known to solve a block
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
