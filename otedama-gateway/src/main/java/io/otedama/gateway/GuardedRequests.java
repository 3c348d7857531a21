package io.otedama.gateway;

import io.otedama.gateway.http.RequestLimit;
import io.otedama.gateway.view.PoolSource;
import io.otedama.security.GuardVerdict;
import io.otedama.security.Misbehaviour;
import java.net.InetAddress;
import java.util.concurrent.TimeUnit;

/**
 * Applies the pool's guard (bans and rate limits) to HTTP clients, so that an address banned from Stratum is banned here too.
 * Thread-safe.
 */
final class GuardedRequests {
    private static final long RETRY_AFTER_NS = TimeUnit.SECONDS.toNanos(1);

    private final PoolSource pool;

    GuardedRequests(PoolSource pool) {
        this.pool = pool;
    }

    /** Returns whether a connection from this address is allowed. All are, until the pool has started. */
    boolean admits(InetAddress address) {
        return pool.guard()
                .map(guard -> guard.admit(address) == GuardVerdict.ADMITTED)
                .orElse(true);
    }

    /** Records a malformed or oversized request. Repeated ones lead to a ban. */
    void reportAbuse(InetAddress address) {
        pool.guard().ifPresent(guard -> guard.onMisbehaviour(address, null, Misbehaviour.HTTP_ABUSE));
    }

    /**
     * Combines a limit with the guard's. This also catches banned clients behind a proxy, which the connection check cannot
     * see.
     */
    RequestLimit combineWith(RequestLimit limit) {
        return new RequestLimit() {
            @Override
            public long waitNs(InetAddress address) {
                return withGuard(address, limit.waitNs(address));
            }

            @Override
            public long forwardedWaitNs(InetAddress proxy) {
                return withGuard(proxy, limit.forwardedWaitNs(proxy));
            }
        };
    }

    private long withGuard(InetAddress address, long limitWaitNs) {
        boolean admitted = limitWaitNs > 0
                || pool.guard()
                        .map(guard -> !guard.isBanned(address) && guard.admitRequest(address))
                        .orElse(true);
        return admitted ? limitWaitNs : RETRY_AFTER_NS;
    }
}
