package io.otedama.gateway.ws;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.ContinuationWebSocketFrame;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.otedama.gateway.http.HttpLimits;

/**
 * Closes a WebSocket with code 1009 when a client's message exceeds {@link HttpLimits#MAX_LIVE_BYTES}. Vert.x enforces the
 * same limit, but silently drops a fragmented or compressed message and gives no reason for an oversized frame. Runs on the
 * connection's event loop.
 */
final class MessageSizeGuard extends ChannelInboundHandlerAdapter {
    private final LiveSocket socket;
    private long messageBytes;

    MessageSizeGuard(LiveSocket socket) {
        this.socket = socket;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof WebSocketFrame frame && isData(frame)) {
            messageBytes += frame.content().readableBytes();
            if (messageBytes > HttpLimits.MAX_LIVE_BYTES) {
                frame.release();
                closeAsTooBig();
                return;
            }
            if (frame.isFinalFragment()) {
                messageBytes = 0;
            }
        }
        context.fireChannelRead(message);
    }

    static boolean isData(WebSocketFrame frame) {
        return frame instanceof TextWebSocketFrame
                || frame instanceof BinaryWebSocketFrame
                || frame instanceof ContinuationWebSocketFrame;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof CorruptedWebSocketFrameException corrupted
                && WebSocketCloseStatus.MESSAGE_TOO_BIG.equals(corrupted.closeStatus())) {
            closeAsTooBig();
        } else {
            context.fireExceptionCaught(cause);
        }
    }

    private void closeAsTooBig() {
        socket.close(
                WebSocketCloseStatus.MESSAGE_TOO_BIG.code(),
                "a message may have at most " + HttpLimits.MAX_LIVE_BYTES + " bytes");
    }
}
