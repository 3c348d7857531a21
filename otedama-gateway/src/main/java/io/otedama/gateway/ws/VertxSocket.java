package io.otedama.gateway.ws;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.util.ReferenceCountUtil;
import io.otedama.security.TokenBucket;
import io.otedama.spi.PoolClock;
import io.vertx.core.http.ServerWebSocket;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A {@link LiveSocket} on a Vert.x WebSocket, with access to the underlying TCP connection so that it can be reset.
 * Thread-safe.
 */
final class VertxSocket implements LiveSocket {
    /** How long the close handshake may take before the connection is reset. */
    private static final long CLOSE_TIMEOUT_SECONDS = 5;

    private final ServerWebSocket socket;
    private final Channel channel;
    private final AtomicBoolean closing = new AtomicBoolean();

    private VertxSocket(ServerWebSocket socket, Channel channel) {
        this.socket = socket;
        this.channel = channel;
    }

    /**
     * Wraps a WebSocket and installs the frame and size guards in front of Vert.x, whose handler is the last.
     *
     * @param channel the socket's channel; null if there is none
     * @throws IllegalStateException if the connection is already closed
     */
    static VertxSocket guarded(ServerWebSocket socket, @Nullable Channel channel, PoolClock clock) {
        ChannelHandlerContext reader =
                channel == null ? null : channel.pipeline().lastContext();
        if (channel == null || reader == null) {
            throw new IllegalStateException("the connection is gone");
        }
        VertxSocket guarded = new VertxSocket(socket, channel);
        channel.pipeline()
                .addBefore(reader.name(), FrameGuard.class.getName(), new FrameGuard(clock))
                .addBefore(reader.name(), MessageSizeGuard.class.getName(), new MessageSizeGuard(guarded));
        return guarded;
    }

    @Override
    public boolean isFull() {
        try {
            return closing.get() || socket.isClosed() || socket.writeQueueFull();
        } catch (IllegalStateException e) {
            return true; // The socket was closed concurrently.
        }
    }

    @Override
    public void send(String text) {
        if (!closing.get() && !socket.isClosed()) {
            socket.writeTextMessage(text);
        }
    }

    @Override
    public void close(int code, String reason) {
        if (closing.compareAndSet(false, true)) {
            socket.close((short) code, reason);
            ScheduledFuture<?> resetTask =
                    channel.eventLoop().schedule(() -> reset(channel), CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            var unused = channel.closeFuture().addListener(closed -> resetTask.cancel(false));
        }
    }

    /** Resets the connection immediately, without a close handshake. */
    void abort() {
        closing.set(true);
        reset(channel);
    }

    /**
     * Closes a connection with a TCP reset and discards unsent data. A graceful close would queue behind earlier writes,
     * forever if the peer does not read.
     */
    static void reset(Channel channel) {
        channel.config().setOption(ChannelOption.SO_LINGER, 0);
        ChannelHandlerContext first = channel.pipeline().firstContext();
        // Closing from the first handler bypasses the Vert.x and TLS handlers, which would attempt a close handshake.
        if (first != null) {
            var unused = first.close();
        }
    }

    /**
     * Rate-limits a client's frames before Vert.x sees them. Vert.x answers every PING even if the client is not reading, so
     * the PONGs could fill the heap. A client that sends too many frames is disconnected, and PINGs are dropped while writes
     * are pending. Runs on the event loop.
     */
    static final class FrameGuard extends ChannelInboundHandlerAdapter {
        /** The burst size for a client's frames, of any type. */
        static final int FRAME_BURST = 64;

        /** The sustained frame rate allowed per client. */
        static final int FRAMES_PER_SECOND = 16;

        private final PoolClock clock;
        private final TokenBucket bucket;
        private boolean aborted;

        FrameGuard(PoolClock clock) {
            this.clock = clock;
            this.bucket = new TokenBucket(FRAME_BURST, FRAMES_PER_SECOND, clock.nanoTime());
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (!(message instanceof WebSocketFrame)) {
                context.fireChannelRead(message);
            } else if (aborted || !bucket.tryTake(1, clock.nanoTime())) {
                ReferenceCountUtil.release(message);
                if (!aborted) {
                    aborted = true;
                    VertxSocket.reset(context.channel());
                }
            } else if (message instanceof PingWebSocketFrame
                    && !context.channel().isWritable()) {
                ReferenceCountUtil.release(message);
            } else {
                context.fireChannelRead(message);
            }
        }
    }
}
