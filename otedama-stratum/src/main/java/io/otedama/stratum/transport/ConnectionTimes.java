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
        /** It has not logged in yet, or says nothing any more. */
        SILENT,
        /** It sends a message a few bytes at a time. */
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

    /** Bytes have come. */
    public void onBytes(long nowNs) {
        lastReadNs = nowNs;
    }

    /** A message has come to its end. */
    public void onMessage() {
        messages++;
    }

    /**
     * Asked each second.
     *
     * @param started it has logged in
     * @param mayBeSilent however long it says nothing
     * @param amidMessage bytes of an unfinished message are there
     */
    public Late late(long nowNs, boolean started, boolean mayBeSilent, boolean amidMessage) {
        if ((!mayBeSilent && isPast(lastReadNs, limits.idleMillis(), nowNs))
                || (!started && isPast(connectedNs, limits.handshakeMillis(), nowNs))) {
            return Late.SILENT;
        }
        return isStuck(amidMessage, nowNs) ? Late.SLOW_MESSAGE : Late.NO;
    }

    /** A message began and does not end: a few bytes now and then keep no place. */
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
