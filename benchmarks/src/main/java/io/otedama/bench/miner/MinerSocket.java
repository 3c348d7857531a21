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
@SuppressWarnings("FutureReturnValueIgnored") // Failed writes and closes show up as channelInactive.
abstract class MinerSocket extends ChannelInboundHandlerAdapter {
    static final String AGENT = "otedama-load";
    static final String VERSION = "0.1";

    private static final int INITIAL_BUFFER_BYTES = 512;

    final Channel channel;
    final Miner miner;

    private @Nullable ByteBuf writeBuffer;
    private @Nullable String closeReason;

    MinerSocket(Channel channel, Miner miner) {
        this.channel = channel;
        this.miner = miner;
    }

    /** Buffers a submit for the miner's most recent job. IDs are consecutive, starting at 1. */
    abstract void submit(long id, ShareKind kind, byte[] extranonce2, int nonce);

    /** Releases the protocol's resources after the connection has closed. */
    abstract void release();

    /** Returns the buffer to which the next message is appended. */
    final ByteBuf writeBuffer() {
        if (writeBuffer == null) {
            writeBuffer = channel.alloc().directBuffer(INITIAL_BUFFER_BYTES);
        }
        return writeBuffer;
    }

    final void flush() {
        ByteBuf out = writeBuffer;
        if (out != null) {
            writeBuffer = null;
            channel.writeAndFlush(out, channel.voidPromise());
        }
    }

    final void close(String reason) {
        closeReason = Objects.requireNonNullElse(closeReason, reason);
        channel.close();
    }

    /** Returns whether input from the server should still be processed. */
    public boolean isReady() {
        return closeReason == null;
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        miner.listener.onReadComplete();
        flush();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        release();
        ReferenceCountUtil.release(writeBuffer);
        writeBuffer = null;
        miner.onClosed(Objects.requireNonNullElse(closeReason, "the server closed the connection"));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        close(cause.toString());
    }
}
