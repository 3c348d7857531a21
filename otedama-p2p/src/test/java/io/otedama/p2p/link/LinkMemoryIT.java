package io.otedama.p2p.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.memory.MemoryBudget;
import io.otedama.memory.Table;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LinkMessage.WholeBlock;
import io.otedama.p2p.wire.MessageCodec;
import io.otedama.spi.PoolClock;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what peers and strangers are charged, by a pool with the smallest budget. */
class LinkMemoryIT implements LinkListener {
    private static final Greeting GREETING = new Greeting(Network.BITCOIN_REGTEST, "", "test");

    private final MemoryBudget budget = new MemoryBudget(MemoryBudget.MIN_BYTES, PoolClock.system());
    private final TlsIdentity identity = TlsIdentity.create();
    private final TlsIdentity peerIdentity = TlsIdentity.create();
    private final BlockingQueue<LinkMessage> received = new LinkedBlockingQueue<>();
    private final MultiThreadIoEventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final List<AutoCloseable> clients = new ArrayList<>();
    private final Links pool = new Links(
            identity, List.of(new Member(peerIdentity.key(), null, 0)), GREETING, this, new PeerMemory(budget));

    @Override
    public void onOpen(Link link) {}

    @Override
    public void onMessage(Link link, LinkMessage message) {
        received.add(message);
    }

    @Override
    public void onClosed(Link link) {}

    @BeforeEach
    void start() {
        pool.dhtLinks().listen((from, message) -> {});
        pool.start(new InetSocketAddress("127.0.0.1", 0));
    }

    @AfterEach
    void everythingIsReleased() throws Exception {
        pool.close();
        for (AutoCloseable client : clients) {
            client.close();
        }
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
        assertThat(budget.usedBytes()).isZero();
    }

    private InetSocketAddress address() {
        return Objects.requireNonNull(pool.address());
    }

    private Channel connect(TlsIdentity key) throws InterruptedException {
        SslHandler tls = new SslHandler(key.engine(true));
        Channel channel = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .handler(tls)
                .connect(address())
                .sync()
                .channel();
        tls.handshakeFuture().sync();
        return channel;
    }

    private static void send(Channel channel, LinkMessage message) {
        ByteBuf frame = Unpooled.buffer().writeInt(0);
        MessageCodec.write(message, frame);
        var unused = channel.writeAndFlush(frame.setInt(0, frame.readableBytes() - 4));
    }

    @Test
    void strangersStayInTheBudgetAndCannotDisplaceAPeer() throws IOException, InterruptedException {
        Links peer = new Links(
                peerIdentity,
                List.of(new Member(identity.key(), "127.0.0.1", address().getPort())),
                GREETING,
                this,
                TestMemory.standard());
        clients.add(peer);
        peer.start(null);
        await().until(() -> !pool.openLinks().isEmpty() && !peer.openLinks().isEmpty());
        Link link = peer.openLinks().get(0);

        List<Socket> strangers = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            Socket socket = new Socket(address().getAddress(), address().getPort());
            clients.add(socket);
            strangers.add(socket);
        }
        strangers.get(1).setSoTimeout(5_000); // Shorter than the handshake timeout, which would close it too.
        assertThat(strangers.get(1).getInputStream().read()).isEqualTo(-1);
        assertThat(budget.usedBytes()).isLessThanOrEqualTo(budget.limitBytes());

        link.send(new WholeBlock(Hash256.ZERO, new byte[4_000_000]));
        assertThat(received.poll(60, TimeUnit.SECONDS)).isInstanceOf(WholeBlock.class);
        assertThat(peer.openLinks()).containsExactly(link);
    }

    @Test
    void aPeersUnfinishedFrameIsChargedToTheTable() throws InterruptedException {
        Channel peer = connect(peerIdentity);

        var unused = peer.writeAndFlush(Unpooled.buffer().writeInt(MessageCodec.MAX_FRAME_BYTES));

        await().until(() -> budget.usedBytes(Table.PEERS) > MessageCodec.MAX_FRAME_BYTES);
    }

    @Test
    void aStrangerThatSendsIgnoredMessagesWithoutEndIsClosed() throws InterruptedException {
        for (int bytes : List.of(1, 30_000)) {
            Channel stranger = connect(TlsIdentity.create());
            send(stranger, GREETING.visit());
            ByteBuf flood = Unpooled.buffer();
            for (int i = 0; i < (bytes == 1 ? 300 : 20); i++) {
                flood.writeInt(bytes).writeByte(255).writeZero(bytes - 1);
            }
            var unused = stranger.writeAndFlush(flood);

            assertThat(stranger.closeFuture().await(5, TimeUnit.SECONDS))
                    .as("closed before the idle timeout")
                    .isTrue();
        }
    }
}
