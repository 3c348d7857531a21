package io.otedama.stratum.loop;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.otedama.security.GuardedWorker;
import org.jspecify.annotations.Nullable;

/** The protocol-specific operations that a {@link LoopConnection} needs. Confined to the event loop. */
abstract class ProtocolHandler<J extends LoopJob> extends ChannelInboundHandlerAdapter {
    /**
     * Decodes while {@link LoopConnection#isReady}.
     *
     * @param bytes what has been read, to be released; null to go on with what is waiting
     */
    protected abstract void decode(@Nullable ByteBuf bytes);

    /** True once the miner may mine: the handshake's time-out no longer counts. */
    protected abstract boolean isStarted();

    /** True for a peer that has shown what it is: when its handshake takes too long it is ended, and not blamed. */
    protected boolean isMiner() {
        return isStarted();
    }

    /** True for a peer that is not ended for saying nothing. */
    protected abstract boolean mayBeSilent();

    /** False while the protocol has enough under way of something of its own. */
    protected abstract boolean hasRoom();

    /** Every few seconds: idle sessions get easier. */
    protected abstract void tickSessions();

    /** Each second, after the time-outs. */
    protected void tick(long nowNs) {}

    /** False for a job that this miner has already, or has no use for. */
    protected abstract boolean wants(J job);

    /**
     * Writes a job that the miner wants.
     *
     * @param newBlock a new block has come since the last job that was written
     */
    protected abstract void writeJob(J job, boolean newBlock);

    /** There was no job for long: repeats what is in force, so that the miner does not take the pool for dead. */
    protected abstract void breakSilence();

    /**
     * Makes the peer reconnect: asks it to, or closes what it uses if its firmware cannot handle the request.
     *
     * @param culprit the worker that is the reason; null if the whole connection is meant
     */
    protected abstract void reconnect(@Nullable GuardedWorker culprit);

    /** Tells the miner that much of what it sends is refused; nothing where the protocol has no words for it. */
    protected void warn() {}

    /**
     * The miner may have missed its difficulty or its job. The job that it has is not sent again: miners begin it from the
     * start, and what they find was found before.
     *
     * @param culprit whose job; null for all of the connection
     */
    protected abstract void renewJob(@Nullable GuardedWorker culprit);

    /** Others mine on this connection: ends this worker only. */
    protected abstract void expel(GuardedWorker culprit);

    /** True while a message has begun and not ended. */
    protected abstract boolean isAmidMessage();

    /** The server ends this connection: writes what the miner must still be told. */
    protected void writeLast() {}

    /** The connection is gone: ends its sessions, gives back what it holds. */
    protected abstract void release();
}
