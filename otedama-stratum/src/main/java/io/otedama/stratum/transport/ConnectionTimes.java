package io.otedama.stratum.transport;

import java.util.concurrent.TimeUnit;

/**
 * Tracks the handshake, idle and slow-message timeouts of one connection, for the pool and the edge proxy alike.
 * Confined to the event loop.
 */
public final class ConnectionTimes {
    /** Which timeout, if any, a connection has exceeded. */
    public enum Late {
        NO,
        /** The handshake timeout or the idle timeout. */
        SILENT,
        /** The peer is sending a message a few bytes at a time. */
        SLOW_MESSAGE
    }

    private final StratumLimits limits;
    private final long connectedNs;
    private long lastReadNs;
    private long messages;
    private long messagesBefore;
    private long messageSinceNs;

    public ConnectionTimes(StratumLimits limits, long nowNs) {
        this.limits = limits;
        this.connectedNs = nowNs;
        this.lastReadNs = nowNs;
        this.messageSinceNs = nowNs;
    }

    /** Records that bytes were received. */
    public void onBytes(long nowNs) {
        lastReadNs = nowNs;
    }

    /** Records that a complete message was received. */
    public void onMessage() {
        messages++;
    }

    /**
     * Returns the timeout that has been exceeded, if any. Call once a second.
     *
     * @param started whether the peer has logged in
     * @param mayBeSilent whether the peer is exempt from the idle timeout
     * @param amidMessage whether a message has been partly received
     */
    public Late late(long nowNs, boolean started, boolean mayBeSilent, boolean amidMessage) {
        if ((!mayBeSilent && isPast(lastReadNs, limits.idleMillis(), nowNs))
                || (!started && isPast(connectedNs, limits.handshakeMillis(), nowNs))) {
            return Late.SILENT;
        }
        return isStuck(amidMessage, nowNs) ? Late.SLOW_MESSAGE : Late.NO;
    }

    /** Returns whether a partial message has timed out, so that a peer cannot hold a slot by trickling bytes. */
    private boolean isStuck(boolean amid, long nowNs) {
        if (!amid || messages != messagesBefore) {
            messagesBefore = messages;
            messageSinceNs = nowNs;
            return false;
        }
        return isPast(messageSinceNs, limits.messageMillis(), nowNs);
    }

    private static boolean isPast(long sinceNs, int millis, long nowNs) {
        return nowNs - sinceNs >= TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
