package io.otedama.p2p.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.p2p.link.Links.HandshakeBudget;
import io.otedama.p2p.wire.LinkMessage;
import io.otedama.p2p.wire.LinkMessage.Tip;
import io.otedama.p2p.wire.LinkMessage.WholeBlock;
import io.otedama.p2p.wire.MessageCodec;
import io.otedama.testkit.DroppingServer;
import io.otedama.testkit.RequestRate;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinksIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Greeting REGTEST = new Greeting(Network.BITCOIN_REGTEST, "", "test");

    private final List<Links> allLinks = new ArrayList<>();

    /** One pool's end of a link, which records what it receives. */
    private final class Endpoint implements LinkListener {
        private final TlsIdentity identity;
        private final BlockingQueue<LinkMessage> received = new LinkedBlockingQueue<>(100);
        private final BlockingQueue<Link> closedLinks = new LinkedBlockingQueue<>(100);
        private Function<Member, InetSocketAddress> resolver = Member::resolve;
        private Links links;

        private Endpoint() {
            this(TlsIdentity.create());
        }

        private Endpoint(TlsIdentity identity) {
            this.identity = identity;
        }

        private int listen(Greeting greeting, Member... members) {
            links = new Links(identity, List.of(members), greeting, this, TestMemory.standard(), resolver);
            allLinks.add(links);
            links.start(new InetSocketAddress("127.0.0.1", 0));
            return Objects.requireNonNull(links.address()).getPort();
        }

        private PeerKey key() {
            return identity.key();
        }

        /** Each end records a failure on its own event loop, so either can be the first. */
        private void awaitFailure(Member peer, String reason) {
            await().atMost(TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(links.failures().lastFailure(peer)).contains(reason));
        }

        @Override
        public void onOpen(Link link) {}

        @Override
        public void onMessage(Link link, LinkMessage message) {
            received.add(message);
        }

        @Override
        public void onClosed(Link link) {
            closedLinks.add(link);
        }
    }

    private static Member withAddress(Endpoint end, int port) {
        return new Member(end.key(), "127.0.0.1", port);
    }

    private static Member withoutAddress(Endpoint end) {
        return new Member(end.key(), null, 0);
    }

    @AfterEach
    void close() {
        allLinks.forEach(Links::close);
    }

    @Test
    @Tag(Tags.SLOW)
    void peersKeepOneLinkAndReconnectAfterClose() throws Exception {
        Endpoint a = new Endpoint();
        Endpoint b = new Endpoint();
        int first = a.listen(REGTEST, withoutAddress(b));
        b.listen(REGTEST, withAddress(a, first));
        await().atMost(TIMEOUT)
                .until(() ->
                        a.links.openLinks().size() == 1 && b.links.openLinks().size() == 1);
        Tip tip = new Tip(5, Hash256.ZERO);
        a.links.openLinks().get(0).send(tip);
        assertThat(b.received.poll(60, TimeUnit.SECONDS)).isEqualTo(tip);
        assertThat(b.links.openLinks().get(0).peerKey()).isEqualTo(a.key());
        b.links.openLinks().get(0).close("a test");
        assertThat(a.closedLinks.poll(60, TimeUnit.SECONDS)).isNotNull();
        await().atMost(TIMEOUT).until(() -> a.links.openLinks().size() == 1);
    }

    @Test
    void hangingDnsLookupDoesNotDelayOtherPeers() {
        Endpoint real = new Endpoint();
        Endpoint unresolvable = new Endpoint();
        Endpoint client = new Endpoint();
        CountDownLatch end = new CountDownLatch(1);
        client.resolver = member -> {
            if (member.key().equals(unresolvable.key())) {
                try {
                    end.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
            return member.resolve();
        };
        int port = real.listen(REGTEST, withoutAddress(client));
        client.listen(REGTEST, withAddress(unresolvable, 1), withAddress(real, port));
        try {
            await().atMost(TIMEOUT).until(() -> client.links.openLinks().size() == 1);
        } finally {
            end.countDown();
        }
    }

    /** At half a megabit per second, a two-megabyte block takes 32 seconds. */
    @Test
    void peerSendingLargeBlockSlowlyIsNotTimedOut() {
        List<Object> events = new ArrayList<>();
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        LinkPipeline.addFraming(channel.pipeline(), bytes -> true);
        LinkPipeline.allowLargeFrames(channel.pipeline());
        channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void userEventTriggered(ChannelHandlerContext context, Object event) {
                events.add(((IdleStateEvent) event).state());
            }
        });
        channel.writeInbound(Unpooled.buffer().writeInt(2_000_000));
        for (int i = 0; i < 10; i++) {
            channel.advanceTimeBy(8, TimeUnit.SECONDS);
            channel.runScheduledPendingTasks();
            channel.writeInbound(Unpooled.buffer().writeZero(1_000));
        }
        assertThat(events).isNotEmpty().doesNotContain(IdleState.READER_IDLE);
        channel.advanceTimeBy(60, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
        assertThat(events).contains(IdleState.READER_IDLE);
        channel.finishAndReleaseAll();
    }

    @Test
    void rejectsUnlistedPoolAndOtherChainOrFederation() {
        Endpoint pool = new Endpoint();
        Endpoint stranger = new Endpoint();
        Endpoint otherChain = new Endpoint();
        Endpoint otherFederation = new Endpoint();
        Endpoint listedPeer = new Endpoint();
        int port = pool.listen(
                REGTEST, withoutAddress(listedPeer), withoutAddress(otherChain), withoutAddress(otherFederation));
        Member target = withAddress(pool, port);
        stranger.listen(REGTEST, target);
        otherChain.listen(new Greeting(Network.BITCOIN, "", "test"), target);
        otherFederation.listen(new Greeting(Network.BITCOIN_REGTEST, "another", "test"), target);
        listedPeer.listen(REGTEST, target);
        await().atMost(TIMEOUT)
                .until(() -> listedPeer.links.openLinks().size() == 1
                        && pool.links.openLinks().size() == 1);
        assertThat(pool.links.openLinks()).extracting(Link::peerKey).containsExactly(listedPeer.key());
        stranger.awaitFailure(target, "rejects the link");
        for (Endpoint rejected : List.of(stranger, otherChain, otherFederation)) {
            assertThat(rejected.links.openLinks()).isEmpty();
            assertThat(rejected.received).isEmpty();
        }
    }

    /** A client may send all its messages in the same packet as the end of its handshake. */
    @Test
    void ignoresMessagesThatUnlistedPoolSendsWithItsHandshake() throws Exception {
        Endpoint pool = new Endpoint();
        int port = pool.listen(REGTEST, withoutAddress(new Endpoint()));
        TlsIdentity stranger = TlsIdentity.create();
        ByteBuf frames = Unpooled.buffer();
        for (LinkMessage message : List.of(REGTEST.hello(1), new Tip(5, Hash256.ZERO))) {
            ByteBuf body = Unpooled.buffer();
            MessageCodec.write(message, body);
            frames.writeInt(body.readableBytes()).writeBytes(body);
        }
        MultiThreadIoEventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
        try {
            for (int i = 0; i < 10; i++) {
                Channel client = new Bootstrap()
                        .group(loop)
                        .channel(NioSocketChannel.class)
                        .handler(new SslHandler(stranger.engine(true)))
                        .connect("127.0.0.1", port)
                        .sync()
                        .channel();
                client.writeAndFlush(frames.copy());
                assertThat(client.closeFuture().await(60, TimeUnit.SECONDS)).isTrue();
            }
        } finally {
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
        assertThat(pool.received).isEmpty();
        assertThat(pool.closedLinks).isEmpty();
    }

    @Test
    void portInUseErrorNamesSetting() {
        int busy = new Endpoint().listen(REGTEST);
        Links second = new Links(TlsIdentity.create(), List.of(), REGTEST, new Endpoint(), TestMemory.standard());
        allLinks.add(second);
        assertThatThrownBy(() -> second.start(new InetSocketAddress("127.0.0.1", busy)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("federation.listen: ");
    }

    @Test
    void rejectsPeerWithUnexpectedKey() {
        Endpoint real = new Endpoint();
        Endpoint impostor = new Endpoint();
        Endpoint client = new Endpoint();
        int port = impostor.listen(REGTEST, withoutAddress(client));
        Member expected = withAddress(real, port);
        client.listen(REGTEST, expected);
        client.awaitFailure(expected, "a different pool is at that address");
        assertThat(client.links.openLinks()).isEmpty();
    }

    @Test
    void bothSidesReportMistypedKey() {
        Endpoint real = new Endpoint();
        Endpoint client = new Endpoint();
        int port = real.listen(REGTEST, withoutAddress(client));
        Member mistyped = withAddress(new Endpoint(), port);
        client.listen(REGTEST, mistyped);
        real.awaitFailure(withoutAddress(client), "not " + mistyped.key());
        client.awaitFailure(mistyped, "with the key " + real.key());
    }

    @Test
    void unlistedPoolLearnsWhyItWasRejected() {
        Endpoint pool = new Endpoint();
        Endpoint other = new Endpoint();
        Member target = withAddress(pool, pool.listen(REGTEST));
        other.listen(REGTEST, target);
        other.awaitFailure(target, "its key " + other.key() + " is not in federation.members");
    }

    /** The service closes the connection at once, responds in another protocol, or stays silent. */
    @ParameterizedTest
    @ValueSource(strings = {"", "SSH-2.0-OpenSSH_9.2\r\n"})
    void reportsThatAddressIsNotFederationPort(String greeting) throws IOException {
        try (ServerSocket service = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread responder = new Thread(() -> {
                while (!service.isClosed()) {
                    try (Socket caller = service.accept()) {
                        caller.getOutputStream().write(greeting.getBytes(StandardCharsets.US_ASCII));
                    } catch (IOException e) {
                        return; // The test has finished.
                    }
                }
            });
            responder.start();
            Endpoint client = new Endpoint();
            Member member = withAddress(new Endpoint(), service.getLocalPort());
            client.listen(REGTEST, member);
            client.awaitFailure(member, "not a pool's federation.listen");
        }
    }

    @Test
    void duplicateKeyIsReportedToAllPoolsInvolved() {
        Endpoint hub = new Endpoint();
        Endpoint first = new Endpoint();
        Endpoint second = new Endpoint(first.identity);
        Member target = withAddress(hub, hub.listen(REGTEST, withoutAddress(first)));
        first.listen(REGTEST, target);
        await().atMost(TIMEOUT).until(() -> first.links.openLinks().size() == 1);
        second.listen(REGTEST, target);
        for (Endpoint notified : List.of(first, second)) {
            await().atMost(TIMEOUT)
                    .until(() -> notified.links
                            .failures()
                            .warning(hub.key())
                            .filter(text -> text.contains("two pools use the key " + first.key()))
                            .isPresent());
        }
        assertThat(hub.links.failures().warning(first.key()).orElseThrow()).contains("two pools use the key");
        assertThat(hub.links.openLinks()).hasSize(1);
    }

    @Test
    @Tag(Tags.SLOW)
    void idleConnectionsDoNotLockOutPeers() throws IOException {
        Endpoint hub = new Endpoint();
        Endpoint member = new Endpoint();
        int port = hub.listen(REGTEST, withoutAddress(member));
        List<Socket> silent = new ArrayList<>();
        try {
            for (int i = 0; i < HandshakeBudget.SUBNET_BURST + 2; i++) {
                silent.add(new Socket(InetAddress.getLoopbackAddress(), port));
            }
            member.listen(REGTEST, withAddress(hub, port));
            await().atMost(TIMEOUT).until(() -> member.links.openLinks().size() == 1);
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void deliversMessageOfMaximumSize() throws Exception {
        Endpoint a = new Endpoint();
        Endpoint b = new Endpoint();
        b.listen(REGTEST, withAddress(a, a.listen(REGTEST, withoutAddress(b))));
        await().atMost(TIMEOUT).until(() -> a.links.openLinks().size() == 1);
        byte[] block = new byte[MessageCodec.MAX_FRAME_BYTES - 1 - Hash256.BYTES];
        a.links.openLinks().get(0).send(WholeBlock.of(Hash256.ZERO, block));
        assertThat(b.received.poll(60, TimeUnit.SECONDS))
                .isInstanceOfSatisfying(
                        WholeBlock.class, whole -> assertThat(whole.rawBlock()).hasSize(block.length));
        assertThat(WholeBlock.of(Hash256.ZERO, new byte[block.length + 1]).rawBlock())
                .isEmpty();
    }

    @Test
    @Tag(Tags.SLOW)
    void probeReportsWhetherLinkWouldSucceed() throws IOException {
        Endpoint pool = new Endpoint();
        Endpoint caller = new Endpoint();
        int port = pool.listen(REGTEST, withoutAddress(caller));
        assertThat(PeerProbe.probe(caller.identity, withAddress(pool, port), REGTEST))
                .isEqualTo("linked");
        assertThat(PeerProbe.probe(caller.identity, withAddress(new Endpoint(), port), REGTEST))
                .isEqualTo("wrong key: the pool there has the key " + pool.key());
        assertThat(PeerProbe.probe(new Endpoint().identity, withAddress(pool, port), REGTEST))
                .startsWith("not listed");
        assertThat(PeerProbe.probe(caller.identity, withAddress(pool, port), new Greeting(Network.BITCOIN, "", "test")))
                .contains("does not mine");
        try (ServerSocket service = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            assertThat(PeerProbe.probe(caller.identity, withAddress(pool, service.getLocalPort()), REGTEST))
                    .startsWith("wrong port");
        }
        assertThat(pool.links.openLinks()).isEmpty();
    }

    @Test
    void updatingPeerListOpensAndClosesLinks() {
        Endpoint hub = new Endpoint();
        Endpoint first = new Endpoint();
        Endpoint second = new Endpoint();
        int port = hub.listen(REGTEST, withoutAddress(first));
        first.listen(REGTEST, withAddress(hub, port));
        int other = second.listen(REGTEST, withoutAddress(hub));
        await().atMost(TIMEOUT).until(() -> hub.links.linkTo(first.key()) != null);
        hub.links.setMembers(List.of(withAddress(second, other)));
        await().atMost(TIMEOUT)
                .until(() -> hub.links.linkTo(first.key()) == null && hub.links.linkTo(second.key()) != null);
    }

    @Test
    @Tag(Tags.SLOW)
    void peerThatDropsEveryConnectionIsDialledAtLimitedRate() throws IOException {
        try (DroppingServer peer = new DroppingServer(0)) {
            new Endpoint().listen(REGTEST, withAddress(new Endpoint(), peer.port()));

            new RequestRate(1, Duration.ofMillis(250)).assertLimits(peer::connections);
        }
    }
}
