package io.otedama.stratum.transport;

import java.util.concurrent.TimeUnit;

/**
 * Tracks the handshake, idle and slow-message timeouts of one connection, for the pool and the edge proxy alike.
 * Confined to the event loop.
 */
public final class ConnectionTimeouts {
    /** Which timeout, if any, a connection has exceeded. */
    public enum Timeout {
        NO,
        /** The handshake timeout or the idle timeout. */
        SILENT,
        /** The peer is sending a message a few bytes at a time. */
        SLOW_MESSAGE
    }

    private final StratumLimits limits;
    private long handshakeSinceNs;
    private long checkedNs;
    private long lastReadNs;
    private long messages;
    private long messagesBefore;
    private long messageSinceNs;

    public ConnectionTimeouts(StratumLimits limits, long nowNs) {
        this.limits = limits;
        this.handshakeSinceNs = nowNs;
        this.checkedNs = nowNs;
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

    /** Does not count the time since the last {@link #check}, because the peer is waiting for the pool. */
    public void excuse(long nowNs) {
        handshakeSinceNs += nowNs - checkedNs;
        lastReadNs = nowNs;
    }

    /** Gives the peer the whole handshake timeout again. */
    public void restartHandshake(long nowNs) {
        handshakeSinceNs = nowNs;
        checkedNs = nowNs;
    }

    /**
     * Returns the timeout that has been exceeded, if any. Call once a second.
     *
     * @param loggedIn whether the peer has logged in
     * @param mayBeIdle whether the peer is exempt from the idle timeout
     * @param hasPartialMessage whether a message has been partly received
     */
    public Timeout check(long nowNs, boolean loggedIn, boolean mayBeIdle, boolean hasPartialMessage) {
        checkedNs = nowNs;
        if ((!mayBeIdle && hasElapsed(lastReadNs, limits.idleMillis(), nowNs))
                || (!loggedIn && hasElapsed(handshakeSinceNs, limits.handshakeMillis(), nowNs))) {
            return Timeout.SILENT;
        }
        return isStuck(hasPartialMessage, nowNs) ? Timeout.SLOW_MESSAGE : Timeout.NO;
    }

    /** Returns whether a partial message has timed out, so that a peer cannot hold a slot by trickling bytes. */
    private boolean isStuck(boolean hasPartialMessage, long nowNs) {
        if (!hasPartialMessage || messages != messagesBefore) {
            messagesBefore = messages;
            messageSinceNs = nowNs;
            return false;
        }
        return hasElapsed(messageSinceNs, limits.messageMillis(), nowNs);
    }

    private static boolean hasElapsed(long sinceNs, int millis, long nowNs) {
        return nowNs - sinceNs >= TimeUnit.MILLISECONDS.toNanos(millis);
    }
}
