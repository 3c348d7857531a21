package io.otedama.gateway.ws;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.otedama.gateway.http.ConnectionMemory;

/**
 * Charges the frames that Vert.x queues by itself: a client's messages until they have been handled, and the responses to its
 * PINGs until they have been sent. Runs on the connection's event loop.
 */
final class FrameMeter extends ChannelDuplexHandler {
    private static final long PONG_BYTES = 512;

    private final ConnectionMemory memory;

    FrameMeter(ConnectionMemory memory) {
        this.memory = memory;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof WebSocketFrame frame && MessageSizeGuard.isData(frame)) {
            memory.add(frame.content().readableBytes());
        }
        context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        ChannelPromise written = promise;
        if (message instanceof PongWebSocketFrame) {
            memory.add(PONG_BYTES);
            written = promise.unvoid().addListener(done -> memory.add(-PONG_BYTES));
        }
        var unused = context.write(message, written);
    }
}
