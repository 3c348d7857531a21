package io.otedama.p2p.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LinkMessage.Tip;
import io.otedama.p2p.wire.LinkMessage.WholeBlock;
import io.otedama.p2p.wire.MessageCodec;
import io.otedama.p2p.wire.Packed;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Links a current pool with a fake peer that speaks protocol version 1 or 2 from bytes hard-coded here. */
class VersionsIT {
    private static final int HELLO = 0;
    private static final int WHOLE_BLOCK = 6;
    private static final int PING = 8;
    private static final int PACKED = 64;
    private static final WholeBlock BLOCK = new WholeBlock(Hash256.ZERO, compressible());

    private final TlsIdentity identity = TlsIdentity.create();
    private final BlockingQueue<LinkMessage> received = new LinkedBlockingQueue<>();
    private final BlockingQueue<Link> opened = new LinkedBlockingQueue<>();
    private final MultiThreadIoEventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private Links links = linksWith();

    private static byte[] compressible() {
        byte[] block = new byte[100_000];
        new Random(1).nextBytes(block);
        Arrays.fill(block, 0, block.length / 2, (byte) 7);
        return block;
    }

    private Links linksWith(Member... members) {
        return new Links(
                identity,
                List.of(members),
                new Greeting(Network.BITCOIN_REGTEST, "ours", "new"),
                new LinkListener() {
                    @Override
                    public void onOpen(Link link) {
                        opened.add(link);
                    }

                    @Override
                    public void onMessage(Link link, LinkMessage message) {
                        received.add(message);
                    }

                    @Override
                    public void onClosed(Link link) {}
                },
                TestMemory.standard());
    }

    @AfterEach
    void close() {
        links.close();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }

    /** The fake peer. Sends a greeting and records the frames that it receives, except pings. */
    private final class FakePeer extends ChannelInitializer<Channel> {
        private final TlsIdentity key = TlsIdentity.create();
        private final BlockingQueue<ByteBuf> frames = new LinkedBlockingQueue<>();
        private final int version;
        private final boolean dials;
        private volatile Channel connection;

        private FakePeer(int version, boolean dials) {
            this.version = version;
            this.dials = dials;
        }

        private void link() throws InterruptedException {
            InetSocketAddress loopback = new InetSocketAddress("127.0.0.1", 0);
            if (dials) {
                links = linksWith(new Member(key.key(), null, 0));
                links.start(loopback);
                new Bootstrap()
                        .group(loop)
                        .channel(NioSocketChannel.class)
                        .handler(this)
                        .connect(Objects.requireNonNull(links.address()))
                        .sync();
            } else {
                Channel server = new ServerBootstrap()
                        .group(loop)
                        .channel(NioServerSocketChannel.class)
                        .childHandler(this)
                        .bind(loopback)
                        .sync()
                        .channel();
                int port = ((InetSocketAddress) server.localAddress()).getPort();
                links = linksWith(new Member(key.key(), "127.0.0.1", port));
                links.start(null);
            }
        }

        @Override
        protected void initChannel(Channel channel) {
            connection = channel;
            channel.pipeline()
                    .addLast(new SslHandler(key.engine(dials)))
                    .addLast(new LengthFieldBasedFrameDecoder(1 << 20, 0, 4, 0, 4))
                    .addLast(new SimpleChannelInboundHandler<ByteBuf>() {
                        @Override
                        protected void channelRead0(ChannelHandlerContext context, ByteBuf frame) {
                            if (frame.getByte(0) != PING) {
                                frames.add(Unpooled.copiedBuffer(frame));
                            }
                        }

                        @Override
                        public void userEventTriggered(ChannelHandlerContext context, Object event) {
                            if (event instanceof SslHandshakeCompletionEvent) {
                                send(hello());
                            }
                        }
                    });
        }

        private ByteBuf hello() {
            return Unpooled.buffer()
                    .writeByte(HELLO)
                    .writeShort(version)
                    .writeBytes(Network.BITCOIN_REGTEST.genesis().toBytes())
                    .writeLong(7)
                    .writeByte(4)
                    .writeBytes("ours".getBytes(StandardCharsets.US_ASCII))
                    .writeByte(5)
                    .writeBytes("other".getBytes(StandardCharsets.US_ASCII));
        }

        private void send(ByteBuf frame) {
            var unused = connection.writeAndFlush(
                    Unpooled.wrappedBuffer(Unpooled.buffer().writeInt(frame.readableBytes()), frame));
        }

        private ByteBuf receive() throws InterruptedException {
            return Objects.requireNonNull(frames.poll(60, TimeUnit.SECONDS));
        }
    }

    @ParameterizedTest
    @CsvSource({"1, true", "1, false", "2, true", "2, false", "3, true"})
    void usesOnlyFeaturesOfPeerProtocolVersion(int version, boolean dials) throws InterruptedException {
        FakePeer other = new FakePeer(version, dials);
        other.link();
        ByteBuf hello = other.receive();
        assertThat(hello.readByte()).isEqualTo((byte) HELLO);
        assertThat(hello.readShort()).isPositive();
        assertThat(hello.readSlice(32))
                .isEqualTo(
                        Unpooled.wrappedBuffer(Network.BITCOIN_REGTEST.genesis().toBytes()));
        assertThat(hello.skipBytes(8).toString(StandardCharsets.US_ASCII)).isEqualTo("\4ours\3new");
        Link link = Objects.requireNonNull(opened.poll(60, TimeUnit.SECONDS));
        assertThat(link.supportsMerged()).isEqualTo(version >= 3);
        link.sendPacked(BLOCK);
        link.send(BLOCK);
        ByteBuf first = other.receive();
        ByteBuf plain = other.receive();
        assertThat(plain.getByte(0)).isEqualTo((byte) WHOLE_BLOCK);
        assertThat(ByteBufUtil.getBytes(plain, 33, plain.readableBytes() - 33)).isEqualTo(BLOCK.rawBlock());
        if (version == 1) {
            assertThat(first).isEqualTo(plain);
        } else {
            assertThat(first.getByte(0)).isEqualTo((byte) PACKED);
            assertThat(Packed.unpack(first.duplicate())).isEqualTo(plain);
        }
        other.send(first);
        assertThat(received.poll(60, TimeUnit.SECONDS))
                .isInstanceOfSatisfying(
                        WholeBlock.class, block -> assertThat(block.rawBlock()).isEqualTo(BLOCK.rawBlock()));
    }

    @Test
    void disconnectsPeerWhoseCompressedMessageHasWrongSize() throws InterruptedException {
        FakePeer other = new FakePeer(2, true);
        other.link();
        Link link = Objects.requireNonNull(opened.poll(60, TimeUnit.SECONDS));
        Packed good = (Packed) Packed.of(BLOCK);
        ByteBuf bad = Unpooled.buffer();
        MessageCodec.write(new Packed(good.type(), good.size() - 1, good.body()), bad);
        ByteBuf tip = Unpooled.buffer();
        MessageCodec.write(new Tip(1, Hash256.ZERO), tip);
        other.send(bad);
        other.send(tip);
        assertThat(other.connection.closeFuture().await(60, TimeUnit.SECONDS)).isTrue();
        await().atMost(Duration.ofMinutes(5))
                .until(() -> links.failures()
                        .lastFailure(new Member(link.peerKey(), null, 0))
                        .contains("does not expand to its declared"));
        assertThat(received).isEmpty();
    }
}
