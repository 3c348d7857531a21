package io.otedama.p2p.link;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultMessageSizeEstimator;
import io.netty.channel.MessageSizeEstimator;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.codec.MessageToByteEncoder;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LinkMessage.CompactBlock;
import io.otedama.p2p.wire.MessageCodec;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteOrder;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Sets up the Netty pipeline of a peer connection: TLS, length-prefixed frames and the message codec. */
final class LinkPipeline extends ChannelInitializer<SocketChannel> {
    /** The read timeout, after which a peer is considered dead. */
    static final int READ_TIMEOUT_SECONDS = 35;

    private static final int HANDSHAKE_TIMEOUT_MS = 10_000;
    private static final int PING_INTERVAL_SECONDS = 10;

    /** The address under which all outbound DHT connections are charged, because they have none before they connect. */
    private static final InetAddress DIALLED = new InetSocketAddress(0).getAddress();

    private static final MessageSizeEstimator.Handle DEFAULT_ESTIMATOR =
            DefaultMessageSizeEstimator.DEFAULT.newHandle();

    /**
     * Counts messages against the write buffer limit as soon as they are sent, not only after the event loop has
     * encoded them.
     */
    private static final MessageSizeEstimator SIZE_ESTIMATOR =
            () -> sent -> sent instanceof LinkMessage message ? message.sizeBytes() : DEFAULT_ESTIMATOR.size(sent);

    private final Links links;
    private final @Nullable PeerKey expectedKey;

    /** @param expectedKey the key of the pool that was dialled, or null for an inbound connection */
    LinkPipeline(Links links, @Nullable PeerKey expectedKey) {
        this.links = links;
        this.expectedKey = expectedKey;
    }

    @Override
    protected void initChannel(SocketChannel channel) {
        LinkMemory memory = new LinkMemory(links.memory, channel);
        if (!links.admits(channel, expectedKey != null) || !charge(channel, memory)) {
            var unused = channel.close();
            return;
        }
        channel.config()
                .setMessageSizeEstimator(SIZE_ESTIMATOR)
                .setTcpNoDelay(true)
                .setKeepAlive(true)
                .setWriteBufferWaterMark(
                        new WriteBufferWaterMark(LinkHandler.MAX_BUFFERED_BYTES / 2, LinkHandler.MAX_BUFFERED_BYTES));
        SslHandler tls = new SslHandler(links.identity.engine(expectedKey != null));
        tls.setHandshakeTimeoutMillis(HANDSHAKE_TIMEOUT_MS);
        channel.pipeline().addLast(memory, new StrangerQuota(), tls);
        addFraming(channel.pipeline(), memory::holdFrame);
        channel.pipeline().addLast(new LinkHandler(links, channel, expectedKey));
    }

    /** The handshake of a probable peer is charged like its link, so that it succeeds even while clients fill the budget. */
    private boolean charge(SocketChannel channel, LinkMemory memory) {
        if (expectedKey == null ? links.isOnlyHandshakeFromPeer(channel) : links.isMember(expectedKey)) {
            memory.trust();
            return true;
        }
        return memory.admit(expectedKey == null ? channel.remoteAddress().getAddress() : DIALLED);
    }

    /**
     * Adds the framing handlers. Idleness is measured in bytes rather than messages, because on a slow link a block can
     * take longer than the read timeout.
     *
     * @param memory gets the size of each frame before it arrives and 0 afterwards, and returns whether there is room for it
     */
    static void addFraming(ChannelPipeline pipeline, LongPredicate memory) {
        pipeline.addLast(new IdleStateHandler(READ_TIMEOUT_SECONDS, PING_INTERVAL_SECONDS, 0))
                .addLast(new FrameDecoder(memory))
                .addLast(new FrameEncoder())
                .addLast(new SharedFlush());
    }

    /** Lifts the limits of a stranger from a connection whose peer has authenticated. */
    static void trust(ChannelPipeline pipeline) {
        pipeline.get(LinkMemory.class).trust();
        pipeline.remove(StrangerQuota.class);
        allowLargeFrames(pipeline);
    }

    /** Raises the frame size limit for an authenticated peer, so that it can send full blocks. */
    static void allowLargeFrames(ChannelPipeline pipeline) {
        pipeline.get(FrameDecoder.class).maxFrameBytes = MessageCodec.MAX_FRAME_BYTES;
    }

    /** Splits the stream into frames, with a small size limit until the peer is known. */
    private static final class FrameDecoder extends LengthFieldBasedFrameDecoder {
        private final LongPredicate memory;
        private int maxFrameBytes = DhtLinks.MAX_FRAME_BYTES;

        private FrameDecoder(LongPredicate memory) {
            super(MessageCodec.MAX_FRAME_BYTES + 4, 0, 4, 0, 4); // Netty's limit includes the length prefix.
            this.memory = memory;
        }

        @Override
        protected @Nullable Object decode(ChannelHandlerContext context, ByteBuf in) throws Exception {
            Object frame = super.decode(context, in);
            if (frame != null) {
                var unused = memory.test(0);
            }
            return frame;
        }

        @Override
        protected long getUnadjustedFrameLength(ByteBuf in, int offset, int length, ByteOrder order) {
            long frame = super.getUnadjustedFrameLength(in, offset, length, order);
            if (frame > maxFrameBytes) {
                throw new TooLongFrameException(
                        "a message of " + frame + " bytes exceeds the limit of " + maxFrameBytes);
            }
            if (!memory.test(frame)) {
                throw new TooLongFrameException("the memory budget has no room for a message of " + frame + " bytes");
            }
            return frame;
        }
    }

    /** Writes a message with its length prefix. */
    private static final class FrameEncoder extends MessageToByteEncoder<LinkMessage> {
        @Override
        protected void encode(ChannelHandlerContext context, LinkMessage message, ByteBuf out) {
            int start = out.writerIndex();
            out.writeInt(0);
            MessageCodec.write(message, out);
            out.setInt(start, out.writerIndex() - start - 4);
        }
    }

    /**
     * Batches the writes of one event loop turn into a single flush, and into one TLS record if they fit. It never
     * waits for further writes, and flushes a found block immediately. Confined to the event loop.
     */
    private static final class SharedFlush extends FlushConsolidationHandler {
        /** The maximum payload of a TLS record. Larger messages gain nothing from batching. */
        private static final int TLS_RECORD_BYTES = 16 * 1024;

        private SharedFlush() {
            super(Integer.MAX_VALUE, true);
        }

        @Override
        public void write(ChannelHandlerContext context, Object written, ChannelPromise promise) {
            boolean urgent = written instanceof CompactBlock
                    || (written instanceof LinkMessage message && message.sizeBytes() >= TLS_RECORD_BYTES);
            var unused = context.write(written, promise);
            if (urgent) {
                context.flush();
            }
        }
    }
}
