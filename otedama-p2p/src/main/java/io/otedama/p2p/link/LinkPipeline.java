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
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/** Sets up the Netty pipeline of a peer connection: TLS, length-prefixed frames and the message codec. */
final class LinkPipeline extends ChannelInitializer<SocketChannel> {
    /** The read timeout, after which a peer is considered dead. */
    static final int READ_TIMEOUT_SECONDS = 35;

    private static final int HANDSHAKE_TIMEOUT_MS = 10_000;
    private static final int PING_INTERVAL_SECONDS = 10;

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
        if (!links.admits(channel, expectedKey != null)) {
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
        channel.pipeline().addLast(tls);
        addFraming(channel.pipeline());
        channel.pipeline().addLast(new LinkHandler(links, channel, expectedKey));
    }

    /**
     * Adds the framing handlers. Idleness is measured in bytes rather than messages, because on a slow link a block can
     * take longer than the read timeout.
     */
    static void addFraming(ChannelPipeline pipeline) {
        pipeline.addLast(new IdleStateHandler(READ_TIMEOUT_SECONDS, PING_INTERVAL_SECONDS, 0))
                .addLast(new FrameDecoder())
                .addLast(new FrameEncoder())
                .addLast(new SharedFlush());
    }

    /** Raises the frame size limit for an authenticated peer, so that it can send full blocks. */
    static void allowLargeFrames(ChannelPipeline pipeline) {
        pipeline.get(FrameDecoder.class).maxFrameBytes = MessageCodec.MAX_FRAME_BYTES;
    }

    /** Splits the stream into frames, with a small size limit until the peer is known. */
    private static final class FrameDecoder extends LengthFieldBasedFrameDecoder {
        private int maxFrameBytes = DhtLinks.MAX_FRAME_BYTES;

        private FrameDecoder() {
            super(MessageCodec.MAX_FRAME_BYTES + 4, 0, 4, 0, 4); // Netty's limit includes the length prefix.
        }

        @Override
        protected long getUnadjustedFrameLength(ByteBuf in, int offset, int length, ByteOrder order) {
            long frame = super.getUnadjustedFrameLength(in, offset, length, order);
            if (frame > maxFrameBytes) {
                throw new TooLongFrameException(
                        "a message of " + frame + " bytes exceeds the limit of " + maxFrameBytes);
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
