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

    private final Consumer<ChannelHandlerContext> onExceeded;
    private int lines;

    HeaderLineLimit(Consumer<ChannelHandlerContext> onExceeded) {
        this.onExceeded = onExceeded;
    }

    /** Call whenever the decoder produces headers or a part of a body. */
    void onDecoded() {
        lines = 0;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            while (bytes.isReadable() && lines < MAX_LINES) {
                int last = context.isRemoved() ? -1 : bytes.forEachByte(value -> value != '\n' || ++lines < MAX_LINES);
                context.fireChannelRead(
                        bytes.readRetainedSlice(last < 0 ? bytes.readableBytes() : last + 1 - bytes.readerIndex()));
            }
        } finally {
            bytes.release();
        }
        if (lines >= MAX_LINES) {
            onExceeded.accept(context);
        }
    }
}
