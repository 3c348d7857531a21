package io.otedama.gateway.http;

import io.otedama.gateway.auth.AddressTable;
import io.otedama.gateway.auth.Authenticator;
import io.otedama.gateway.auth.Caller;
import io.otedama.gateway.auth.FailureThrottle;
import io.otedama.gateway.auth.InvalidCredentialException;
import io.otedama.gateway.auth.Watchers;
import io.otedama.gateway.view.CoinList;
import io.otedama.security.TokenBucket;
import io.otedama.spi.PoolClock;
import io.vertx.core.http.HttpServerRequest;
import java.net.InetAddress;

/**
 * The policies and services that every REST and WebSocket request passes through: authentication, access control, rate limits
 * and threads.
 */
public record ApiContext(
        CoinList coins,
        AccessRule access,
        Authenticator authenticator,
        Watchers watchers,
        FailureThrottle throttle,
        RequestLimit limit,
        OriginRule origins,
        Addresses addresses,
        RequestPools pools) {
    /**
     * Authenticates a credential. An address that keeps guessing is throttled, but a valid credential from that address never
     * is. Thread-safe.
     *
     * @throws ProblemException if the credential is invalid; with a retry time if its address is being throttled
     */
    public Caller authenticate(String credential, InetAddress address) {
        long waitSeconds = throttle.waitSeconds(address);
        if (Watchers.isWatcher(credential)) {
            return watchers.verify(credential).orElseThrow(() -> rejectWatcher(address, waitSeconds));
        }
        if (waitSeconds > 0 && !authenticator.isListed(credential)) {
            throw throttledError(waitSeconds);
        }
        try {
            return authenticator.verify(credential);
        } catch (InvalidCredentialException e) {
            if (e.isGuess()) {
                throttle.onRejected(address);
            }
            throw waitSeconds > 0
                    ? throttledError(waitSeconds)
                    : new ProblemException(ProblemType.UNAUTHORIZED, String.valueOf(e.getMessage()));
        }
    }

    private ProblemException rejectWatcher(InetAddress address, long waitSeconds) {
        if (!watchers.canVerify()) {
            return ApiRequest.notStarted();
        }
        if (waitSeconds > 0) {
            return throttledError(waitSeconds);
        }
        throttle.onRejected(address);
        return new ProblemException(
                ProblemType.UNAUTHORIZED, "The link is unknown or was revoked. Ask the operator for a new one");
    }

    /** Returns false once the caller's credential has been revoked or has expired. Cheap enough for every second. */
    public boolean isStillValid(Caller caller) {
        return Watchers.isWatcher(caller) ? watchers.isStillValid(caller) : authenticator.isStillValid(caller);
    }

    /** Returns whether a request names a key or token that exists. It is cheap, because the secret is not verified. */
    boolean hasListedCredential(HttpServerRequest request) {
        String credential = ApiDispatcher.credential(request, true);
        return credential != null && authenticator.isListed(credential);
    }

    /** Counts a request of this client. Returns 0 if it is allowed, otherwise the nanoseconds to wait. */
    public long waitNs(HttpServerRequest request, InetAddress client) {
        return addresses.isFromUnlistedProxy(request) ? limit.forwardedWaitNs(client) : limit.waitNs(client);
    }

    /** Creates a rate limiter with one token bucket per recently seen address. */
    public static RequestLimit perAddress(HttpLimits limits, PoolClock clock) {
        AddressTable<TokenBucket> buckets = new AddressTable<>(
                HttpLimits.MAX_ADDRESSES,
                () -> new TokenBucket(limits.requestBurst(), limits.requestsPerSecond(), clock.nanoTime()));
        return address -> buckets.with(address, bucket -> {
            long now = clock.nanoTime();
            return bucket.tryTake(1, now) ? 0L : Math.max(bucket.waitNs(1, now), 1);
        });
    }

    private static ProblemException throttledError(long waitSeconds) {
        return new ProblemException(
                ProblemType.TOO_MANY_REQUESTS, "Too many invalid credentials from this IP address", waitSeconds);
    }
}
