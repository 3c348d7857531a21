package io.otedama.gateway.ws;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.extensions.WebSocketExtensionEncoder;
import io.netty.util.ReferenceCountUtil;
import io.otedama.gateway.http.ConnectionChannels;
import io.otedama.gateway.http.ConnectionMemory;
import io.otedama.gateway.http.HttpMemory;
import io.otedama.security.TokenBucket;
import io.otedama.spi.PoolClock;
import io.vertx.core.http.ServerWebSocket;
import java.net.InetAddress;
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

    /** The codec, a partial frame, and the client's subscriptions and queued events. */
    private static final long SOCKET_BYTES = 12 << 10;

    /** A compression context, which only an application's server can have agreed to. */
    private static final long COMPRESSION_BYTES = 300 << 10;

    /** A queued message, beside its text. */
    private static final long MESSAGE_BYTES = 256;

    private final ServerWebSocket socket;
    private final ConnectionMemory memory;
    private final Channel channel;
    private final AtomicBoolean closing = new AtomicBoolean();

    private VertxSocket(ServerWebSocket socket, Channel channel, ConnectionMemory memory) {
        this.socket = socket;
        this.memory = memory;
        this.channel = channel;
    }

    /**
     * Wraps a WebSocket and installs the frame and size guards in front of Vert.x, whose handler is the last.
     *
     * @param channel the socket's channel; null if there is none
     * @throws IllegalStateException if the connection is already closed, or the budget has no room for it
     */
    static VertxSocket guarded(
            ServerWebSocket socket,
            @Nullable Channel channel,
            HttpMemory gatewayMemory,
            InetAddress visitor,
            PoolClock clock) {
        ChannelHandlerContext reader =
                channel == null ? null : channel.pipeline().lastContext();
        if (channel == null || reader == null) {
            throw new IllegalStateException("the connection is gone");
        }
        ConnectionMemory memory = gatewayMemory.ofWebSocket(channel, visitor);
        if (memory == null) {
            ConnectionChannels.reset(channel);
            throw new IllegalStateException("the memory budget is full");
        }
        boolean isCompressed = channel.pipeline().get(WebSocketExtensionEncoder.class) != null;
        memory.add(SOCKET_BYTES + (isCompressed ? COMPRESSION_BYTES : 0));
        VertxSocket guarded = new VertxSocket(socket, channel, memory);
        channel.pipeline()
                .addBefore(reader.name(), FrameGuard.class.getName(), new FrameGuard(clock))
                .addBefore(reader.name(), MessageSizeGuard.class.getName(), new MessageSizeGuard(guarded))
                .addBefore(reader.name(), FrameMeter.class.getName(), new FrameMeter(memory));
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
            long bytes = MESSAGE_BYTES + ByteBufUtil.utf8Bytes(text);
            memory.add(bytes);
            socket.writeTextMessage(text).onComplete(sent -> memory.add(-bytes));
        }
    }

    @Override
    public void charge(long bytes) {
        memory.add(bytes);
    }

    /** Releases what {@link FrameMeter} has charged for a client's message. */
    void onHandled(String text) {
        memory.add(-ByteBufUtil.utf8Bytes(text));
    }

    @Override
    public void close(int code, String reason) {
        if (closing.compareAndSet(false, true)) {
            socket.close((short) code, reason);
            ScheduledFuture<?> resetTask = channel.eventLoop()
                    .schedule(() -> ConnectionChannels.reset(channel), CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            var unused = channel.closeFuture().addListener(closed -> resetTask.cancel(false));
        }
    }

    /** Resets the connection immediately, without a close handshake. */
    void abort() {
        closing.set(true);
        ConnectionChannels.reset(channel);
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
                    ConnectionChannels.reset(context.channel());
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
