package io.otedama.stratum.loop;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.otedama.security.GuardedWorker;
import org.jspecify.annotations.Nullable;

/** The protocol-specific operations that a {@link LoopConnection} needs. Confined to the event loop. */
abstract class ProtocolHandler<J extends LoopJob> extends ChannelInboundHandlerAdapter {
    /**
     * Decodes messages as long as {@link LoopConnection#isReady} is true.
     *
     * @param bytes the received bytes, which this method must release; null to resume with the buffered bytes
     */
    protected abstract void decode(@Nullable ByteBuf bytes);

    /** Returns true once the miner may mine, after which the handshake timeout no longer applies. */
    protected abstract boolean isStarted();

    /**
     * Returns whether the peer has identified itself as a miner. Such a peer is disconnected but not penalized if its
     * handshake times out.
     */
    protected boolean isMiner() {
        return isStarted();
    }

    /** Returns whether the peer is exempt from the idle timeout. */
    protected abstract boolean mayBeIdle();

    /** Returns false while the protocol has reached its own limit on requests in flight. */
    protected abstract boolean hasRoom();

    /** Runs vardiff, which lowers the difficulty of idle sessions. Called every few seconds. */
    protected abstract void tickSessions();

    /** Called once a second, after the timeout checks. */
    protected void tick(long nowNs) {}

    /** Returns false if this miner already has the job or does not need it. */
    protected abstract boolean wants(J job);

    /**
     * Writes a job that the miner needs.
     *
     * @param newBlock whether the chain tip has changed since the last job that was written
     */
    protected abstract void writeJob(J job, boolean newBlock);

    /** Repeats the current state after a long time without a job, so that the miner does not consider the pool dead. */
    protected abstract void sendKeepAlive();

    /**
     * Makes the peer reconnect: sends a reconnect request, or closes its connection or channel if its firmware cannot
     * handle one.
     *
     * @param culprit the offending worker, or null for the whole connection
     */
    protected abstract void reconnect(@Nullable GuardedWorker culprit);

    /**
     * Warns the miner that many of its shares or requests are rejected. Does nothing if the protocol has no such
     * message.
     */
    protected void warn() {}

    /**
     * Sends a fresh job, because the miner may have missed its difficulty or its job. The current job is not resent:
     * miners would restart it and submit duplicate shares.
     *
     * @param culprit the worker that needs the job, or null for all workers on the connection
     */
    protected abstract void renewJob(@Nullable GuardedWorker culprit);

    /** Removes only this worker, because other workers mine on the same connection. */
    protected abstract void expel(GuardedWorker culprit);

    /** Returns the memory that the peer's messages hold, beyond its sessions and what has a lease of its own. Allocates nothing. */
    protected abstract long heldBytes();

    /** Returns whether a message has been partly received. */
    protected abstract boolean hasPartialMessage();

    /** Writes any final messages to the miner before the server closes this connection. */
    protected void writeFinalMessages() {}

    /** Closes the connection's sessions and releases its resources. Called after the connection has closed. */
    protected abstract void release();
}
