package io.otedama.gateway;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.function.Consumer;

/**
 * Limits the lines that the HTTP decoder collects for one message. Netty limits only their bytes, and short headers take thirty
 * times that much memory. Runs on the connection's event loop, before the decoder.
 */
final class HeaderLineLimit extends ChannelInboundHandlerAdapter {
    /** A message may always have this many lines, and never has twice as many. */
    static final int MAX_LINES = 128;

    /** The memory of a decoded header, beside its text. */
    static final long LINE_BYTES = 160;

    private final Consumer<ChannelHandlerContext> onExceeded;
    private final Consumer<ChannelHandlerContext> onRead;
    private int lines;
    private long undecodedBytes;

    /** @param onRead called after the decoder has seen the bytes of one read */
    HeaderLineLimit(Consumer<ChannelHandlerContext> onExceeded, Consumer<ChannelHandlerContext> onRead) {
        this.onRead = onRead;
        this.onExceeded = onExceeded;
    }

    /** Call whenever the decoder produces headers or a part of a body. */
    void onDecoded() {
        lines = 0;
        undecodedBytes = 0;
    }

    /** Returns the memory of the lines that the decoder has collected. */
    long heldBytes() {
        return undecodedBytes + lines * LINE_BYTES;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            while (bytes.isReadable() && lines < MAX_LINES) {
                int last = context.isRemoved() ? -1 : bytes.forEachByte(value -> value != '\n' || ++lines < MAX_LINES);
                int length = last < 0 ? bytes.readableBytes() : last + 1 - bytes.readerIndex();
                undecodedBytes += length;
                context.fireChannelRead(bytes.readRetainedSlice(length));
            }
        } finally {
            bytes.release();
        }
        if (lines >= MAX_LINES) {
            onExceeded.accept(context);
        } else if (!context.isRemoved()) {
            onRead.accept(context);
        }
    }
}
