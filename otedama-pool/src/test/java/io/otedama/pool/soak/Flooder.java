package io.otedama.pool.soak;

import java.util.Set;

/**
 * Submits as fast as the socket allows, far above the pool's rate limit, and reads all responses. Requests above the
 * limit are rejected or delayed.
 */
final class Flooder extends MinerPeer {
    /**
     * One second's worth at the pool's rate limit. On a busy host they take longer, and the other peers have to wait
     * for their responses too.
     */
    private static final int MAX_PENDING = 300;

    /**
     * The limit for a flooder that must be credited, so that its responses arrive well before the next block even if
     * the pool is slow.
     */
    private static final int MAX_PENDING_CREDITED = 100;

    private static final int MAX_QUEUED_BYTES = 1 << 16;
    private static final Set<Integer> EXPECTED_CODES = Set.of(Requests.OK, 20, 21, 23);

    private final int maxPending;

    /**
     * @param password {@link #EVERY_HASH} to have every share credited, {@link #NETWORK} to have almost none credited
     */
    Flooder(Swarm swarm, String name, String password) {
        super(swarm, name, password, false);
        maxPending = password.equals(EVERY_HASH) ? MAX_PENDING_CREDITED : MAX_PENDING;
    }

    @Override
    boolean mustStayConnected() {
        return true;
    }

    @Override
    void mine(long nowNs) {
        while (requests.count() < maxPending && queuedBytes() < MAX_QUEUED_BYTES) {
            SoakJob.Share share = job.search(1);
            submit("a flood", share == null ? job.current() : share, false, EXPECTED_CODES);
        }
    }
}
