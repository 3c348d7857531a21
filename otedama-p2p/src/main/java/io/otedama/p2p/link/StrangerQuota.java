package io.otedama.p2p.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Limits the bytes that a connection may send unless it is a peer pool's. All links share one thread, so together with the
 * handshake rate this bounds the CPU time that strangers take from relaying blocks. It precedes TLS, on the event loop.
 */
final class StrangerQuota extends ChannelInboundHandlerAdapter {
    /** Enough for a handshake and dozens of lookups. A pool that has more to ask connects again. */
    private static final int MAX_BYTES = 128 << 10;

    private long bytes;

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf buffer = (ByteBuf) message;
        boolean wasExhausted = bytes >= MAX_BYTES;
        bytes += buffer.readableBytes();
        if (wasExhausted) {
            buffer.release();
            var unused = context.close();
        } else {
            context.fireChannelRead(buffer);
        }
    }
}
