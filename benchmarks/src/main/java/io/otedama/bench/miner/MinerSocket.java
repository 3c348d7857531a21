package io.otedama.bench.miner;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.ReferenceCountUtil;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The protocol-independent part of a miner's socket. Writes are buffered until {@link #flush}. Confined to the event
 * loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // failed writes and closes show as channelInactive
abstract class MinerSocket extends ChannelInboundHandlerAdapter {
    static final String AGENT = "otedama-load";
    static final String VERSION = "0.1";

    private static final int FIRST_BYTES = 512;

    final Channel channel;
    final Miner miner;

    private @Nullable ByteBuf gathered;
    private @Nullable String closedFor;

    MinerSocket(Channel channel, Miner miner) {
        this.channel = channel;
        this.miner = miner;
    }

    /** Gathers a submit for the job that the miner was given last. Ids rise by one from 1. */
    abstract void submit(long id, ShareKind kind, byte[] extranonce2, int nonce);

    /** The connection has ended: lets go of what the protocol holds. */
    abstract void release();

    /** Where the next message is written, behind those that wait. */
    final ByteBuf gathered() {
        if (gathered == null) {
            gathered = channel.alloc().directBuffer(FIRST_BYTES);
        }
        return gathered;
    }

    final void flush() {
        ByteBuf out = gathered;
        if (out != null) {
            gathered = null;
            channel.writeAndFlush(out, channel.voidPromise());
        }
    }

    final void close(String why) {
        closedFor = Objects.requireNonNullElse(closedFor, why);
        channel.close();
    }

    /** Whether somebody still wants what the server sends. */
    public boolean isReady() {
        return closedFor == null;
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        miner.listener.onReadComplete();
        flush();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        release();
        ReferenceCountUtil.release(gathered);
        gathered = null;
        miner.onClosed(Objects.requireNonNullElse(closedFor, "the server closed the connection"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        close(cause.toString());
    }
}
