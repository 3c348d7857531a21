package io.otedama.pool.soak;

import java.util.concurrent.TimeUnit;

/** Connects but never completes the handshake, so the pool has to close the connection. */
final class HalfOpen extends Peer {
    private static final String LINE = "{\"id\":1,\"method\":\"mining.subscribe\",\"params\":[\"half/";
    private static final long DRIP_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Behaviour behaviour;
    private long lastNs;

    /** What the peer does instead of the handshake. */
    enum Behaviour {
        /** Sends nothing. */
        SILENT,
        /** Sends half a line. */
        HALF_A_LINE,
        /** Sends one byte at a time and never a line terminator. */
        DRIPPING
    }

    HalfOpen(Swarm swarm, String name, Behaviour behaviour) {
        super(swarm, name);
        this.behaviour = behaviour;
    }

    @Override
    boolean mustStayConnected() {
        return false;
    }

    @Override
    void onConnected() {
        if (behaviour == Behaviour.HALF_A_LINE) {
            sendRaw(LINE);
        }
    }

    @Override
    void onTick(long nowNs) {
        if (behaviour == Behaviour.DRIPPING && nowNs - lastNs > DRIP_NS) {
            lastNs = nowNs;
            sendRaw("{");
        }
    }
}
