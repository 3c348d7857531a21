package io.otedama.pool.soak;

import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Connects, gets work, and disconnects in one of several ways.
 *
 * <pre>
 *   STORMING   disconnects as soon as it has work, and reconnects at once
 *   IN_FLIGHT  submits some shares and disconnects at once or a moment later, with responses still pending
 *   IDLE       gets work and then sends nothing, which is allowed
 * </pre>
 */
final class ShortLivedMiner extends MinerPeer {
    private static final int MAX_SHARES = 30;
    private static final int MAX_DELAY_MS = 20;

    private final Behaviour behaviour;
    private long leaveNs;
    private boolean leaving;

    /** How the peer disconnects. */
    enum Behaviour {
        STORMING,
        IN_FLIGHT,
        IDLE
    }

    ShortLivedMiner(Swarm swarm, String name, Behaviour behaviour) {
        super(swarm, name, EVERY_HASH, false);
        this.behaviour = behaviour;
    }

    @Override
    boolean mustStayConnected() {
        return false;
    }

    @Override
    void mine(long nowNs) {
        if (behaviour == Behaviour.IDLE) {
            return;
        }
        if (!leaving) {
            leaving = true;
            leaveNs = nowNs;
            if (behaviour == Behaviour.IN_FLIGHT) {
                int shares = 1 + random.nextInt(MAX_SHARES);
                for (int i = 0; i < shares; i++) {
                    submit("a last share", job.search(1), random.nextBoolean(), Set.of(Requests.OK, 21));
                }
                leaveNs += TimeUnit.MILLISECONDS.toNanos(random.nextInt(MAX_DELAY_MS));
            }
        }
        if (nowNs - leaveNs >= 0) {
            flushAndDisconnect(random.nextBoolean());
        }
    }

    @Override
    void onDisconnected() {
        super.onDisconnected();
        leaving = false;
    }
}
