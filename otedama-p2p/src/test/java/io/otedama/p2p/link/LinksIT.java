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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinksIT {
    private static final Duration GENEROUS = Duration.ofMinutes(5);
    private static final Greeting REGTEST = new Greeting(Network.BITCOIN_REGTEST, "", "test");

    private final List<Links> all = new ArrayList<>();

    /** One pool's end of a link, which records what it receives. */
    private final class End implements LinkListener {
        private final TlsIdentity identity;
        private final BlockingQueue<LinkMessage> heard = new LinkedBlockingQueue<>(100);
        private final BlockingQueue<Link> lost = new LinkedBlockingQueue<>(100);
        private Function<Member, InetSocketAddress> lookUp = Member::resolve;
        private Links links;

        private End() {
            this(TlsIdentity.create());
        }

        private End(TlsIdentity identity) {
            this.identity = identity;
        }

        private int listen(Greeting greeting, Member... members) {
            links = new Links(identity, List.of(members), greeting, this, lookUp);
            all.add(links);
            links.start(new InetSocketAddress("127.0.0.1", 0));
            return Objects.requireNonNull(links.address()).getPort();
        }

        private PeerKey key() {
            return identity.key();
        }

        @Override
        public void onOpen(Link link) {}

        @Override
        public void onMessage(Link link, LinkMessage message) {
            heard.add(message);
        }

        @Override
        public void onClosed(Link link) {
            lost.add(link);
        }
    }

    private static Member at(End end, int port) {
        return new Member(end.key(), "127.0.0.1", port);
    }

    private static Member somewhere(End end) {
        return new Member(end.key(), null, 0);
    }

    @AfterEach
    void close() {
        all.forEach(Links::close);
    }

    @Test
    void membersFindEachOtherAndKeepOneLink() throws Exception {
        End a = new End();
        End b = new End();
        int first = a.listen(REGTEST, somewhere(b));
        b.listen(REGTEST, at(a, first));
        await().atMost(GENEROUS)
                .until(() ->
                        a.links.openLinks().size() == 1 && b.links.openLinks().size() == 1);
        Tip tip = new Tip(5, Hash256.ZERO);
        a.links.openLinks().get(0).send(tip);
        assertThat(b.heard.poll(60, TimeUnit.SECONDS)).isEqualTo(tip);
        assertThat(b.links.openLinks().get(0).peerKey()).isEqualTo(a.key());
        b.links.openLinks().get(0).close("a test");
        assertThat(a.lost.poll(60, TimeUnit.SECONDS)).isNotNull();
        await().atMost(GENEROUS).until(() -> a.links.openLinks().size() == 1);
    }

    @Test
    void aNameThatNobodyAnswersForHoldsUpNoOtherMember() {
        End real = new End();
        End away = new End();
        End client = new End();
        CountDownLatch end = new CountDownLatch(1);
        client.lookUp = member -> {
            if (member.key().equals(away.key())) {
                try {
                    end.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
            return member.resolve();
        };
        int port = real.listen(REGTEST, somewhere(client));
        client.listen(REGTEST, at(away, 1), at(real, port));
        try {
            await().atMost(GENEROUS).until(() -> client.links.openLinks().size() == 1);
        } finally {
            end.countDown();
        }
    }

    /** At half a megabit per second, a two-megabyte block takes 32 seconds. */
    @Test
    void aMemberThatSendsALargeBlockSlowlyIsNotSilent() {
        List<Object> events = new ArrayList<>();
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        LinkPipeline.addFraming(channel.pipeline());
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
    void whoIsNotOnTheListOrMinesAnotherChainIsRefused() {
        End pool = new End();
        End stranger = new End();
        End otherChain = new End();
        End otherFederation = new End();
        End friend = new End();
        int port = pool.listen(REGTEST, somewhere(friend), somewhere(otherChain), somewhere(otherFederation));
        Member target = at(pool, port);
        stranger.listen(REGTEST, target);
        otherChain.listen(new Greeting(Network.BITCOIN, "", "test"), target);
        otherFederation.listen(new Greeting(Network.BITCOIN_REGTEST, "another", "test"), target);
        friend.listen(REGTEST, target);
        await().atMost(GENEROUS)
                .until(() -> friend.links.openLinks().size() == 1
                        && pool.links.openLinks().size() == 1);
        assertThat(pool.links.openLinks()).extracting(Link::peerKey).containsExactly(friend.key());
        await().atMost(GENEROUS)
                .until(() -> stranger.links.failures().lastFailure(target).contains("rejects the link"));
        for (End refused : List.of(stranger, otherChain, otherFederation)) {
            assertThat(refused.links.openLinks()).isEmpty();
            assertThat(refused.heard).isEmpty();
        }
    }

    /** A client may send all its messages in the same packet as the end of its handshake. */
    @Test
    void nothingIsHeardOfAStrangerThatDoesNotWaitForAnAnswer() throws Exception {
        End pool = new End();
        int port = pool.listen(REGTEST, somewhere(new End()));
        TlsIdentity stranger = TlsIdentity.create();
        ByteBuf words = Unpooled.buffer();
        for (LinkMessage message : List.of(REGTEST.hello(1), new Tip(5, Hash256.ZERO))) {
            ByteBuf body = Unpooled.buffer();
            MessageCodec.write(message, body);
            words.writeInt(body.readableBytes()).writeBytes(body);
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
                client.writeAndFlush(words.copy());
                assertThat(client.closeFuture().await(60, TimeUnit.SECONDS)).isTrue();
            }
        } finally {
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
        assertThat(pool.heard).isEmpty();
        assertThat(pool.lost).isEmpty();
    }

    @Test
    void aPortThatIsBusyIsNamedWithItsSetting() {
        int busy = new End().listen(REGTEST);
        Links second = new Links(TlsIdentity.create(), List.of(), REGTEST, new End());
        all.add(second);
        assertThatThrownBy(() -> second.start(new InetSocketAddress("127.0.0.1", busy)))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("federation.listen: ");
    }

    @Test
    void aPoolThatShowsAnotherKeyThanExpectedIsNotTalkedTo() {
        End real = new End();
        End impostor = new End();
        End client = new End();
        int port = impostor.listen(REGTEST, somewhere(client));
        Member expected = at(real, port);
        client.listen(REGTEST, expected);
        await().atMost(GENEROUS)
                .until(() ->
                        client.links.failures().lastFailure(expected).contains("a different pool is at that address"));
        assertThat(client.links.openLinks()).isEmpty();
    }

    @Test
    void bothKnowThatAKeyIsMistyped() {
        End real = new End();
        End client = new End();
        int port = real.listen(REGTEST, somewhere(client));
        Member mistyped = at(new End(), port);
        client.listen(REGTEST, mistyped);
        await().atMost(GENEROUS)
                .until(() ->
                        real.links.failures().lastFailure(somewhere(client)).contains("not " + mistyped.key()));
        assertThat(client.links.failures().lastFailure(mistyped)).contains("with the key " + real.key());
    }

    @Test
    void whoeverIsNotOnTheListIsToldSo() {
        End pool = new End();
        End other = new End();
        Member target = at(pool, pool.listen(REGTEST));
        other.listen(REGTEST, target);
        await().atMost(GENEROUS)
                .until(() -> other.links
                        .failures()
                        .lastFailure(target)
                        .contains("its key " + other.key() + " is not in federation.members"));
    }

    /** The service closes the connection at once, responds in another protocol, or stays silent. */
    @ParameterizedTest
    @ValueSource(strings = {"", "SSH-2.0-OpenSSH_9.2\r\n"})
    void anotherServiceIsNoPool(String greeting) throws IOException {
        try (ServerSocket service = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread answers = new Thread(() -> {
                while (!service.isClosed()) {
                    try (Socket caller = service.accept()) {
                        caller.getOutputStream().write(greeting.getBytes(StandardCharsets.US_ASCII));
                    } catch (IOException e) {
                        return; // The test has finished.
                    }
                }
            });
            answers.start();
            End client = new End();
            Member member = at(new End(), service.getLocalPort());
            client.listen(REGTEST, member);
            await().atMost(GENEROUS)
                    .until(() ->
                            client.links.failures().lastFailure(member).contains("not a pool's federation.listen"));
        }
    }

    @Test
    void twoPoolsWithOneKeyAreFoundOutAndAllAreTold() {
        End hub = new End();
        End first = new End();
        End second = new End(first.identity);
        Member target = at(hub, hub.listen(REGTEST, somewhere(first)));
        first.listen(REGTEST, target);
        await().atMost(GENEROUS).until(() -> first.links.openLinks().size() == 1);
        second.listen(REGTEST, target);
        for (End told : List.of(first, second)) {
            await().atMost(GENEROUS)
                    .until(() -> told.links
                            .failures()
                            .warning(hub.key())
                            .filter(text -> text.contains("two pools use the key " + first.key()))
                            .isPresent());
        }
        assertThat(hub.links.failures().warning(first.key()).orElseThrow()).contains("two pools use the key");
        assertThat(hub.links.openLinks()).hasSize(1);
    }

    @Test
    void whoSaysNothingKeepsNoMemberOut() throws IOException {
        End hub = new End();
        End member = new End();
        int port = hub.listen(REGTEST, somewhere(member));
        List<Socket> silent = new ArrayList<>();
        try {
            for (int i = 0; i < HandshakeBudget.SUBNET_BURST + 2; i++) {
                silent.add(new Socket(InetAddress.getLoopbackAddress(), port));
            }
            member.listen(REGTEST, at(hub, port));
            await().atMost(GENEROUS).until(() -> member.links.openLinks().size() == 1);
        } finally {
            for (Socket socket : silent) {
                socket.close();
            }
        }
    }

    @Test
    void theLargestMessageArrives() throws Exception {
        End a = new End();
        End b = new End();
        b.listen(REGTEST, at(a, a.listen(REGTEST, somewhere(b))));
        await().atMost(GENEROUS).until(() -> a.links.openLinks().size() == 1);
        byte[] block = new byte[MessageCodec.MAX_FRAME_BYTES - 1 - Hash256.BYTES];
        a.links.openLinks().get(0).send(WholeBlock.of(Hash256.ZERO, block));
        assertThat(b.heard.poll(60, TimeUnit.SECONDS))
                .isInstanceOfSatisfying(
                        WholeBlock.class, whole -> assertThat(whole.rawBlock()).hasSize(block.length));
        assertThat(WholeBlock.of(Hash256.ZERO, new byte[block.length + 1]).rawBlock())
                .isEmpty();
    }

    @Test
    void aCallTellsWhatWouldBecomeOfALink() throws IOException {
        End pool = new End();
        End caller = new End();
        int port = pool.listen(REGTEST, somewhere(caller));
        assertThat(PeerProbe.probe(caller.identity, at(pool, port), REGTEST)).isEqualTo("linked");
        assertThat(PeerProbe.probe(caller.identity, at(new End(), port), REGTEST))
                .isEqualTo("wrong key: the pool there has the key " + pool.key());
        assertThat(PeerProbe.probe(new End().identity, at(pool, port), REGTEST)).startsWith("not listed");
        assertThat(PeerProbe.probe(caller.identity, at(pool, port), new Greeting(Network.BITCOIN, "", "test")))
                .contains("does not mine");
        try (ServerSocket service = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            assertThat(PeerProbe.probe(caller.identity, at(pool, service.getLocalPort()), REGTEST))
                    .startsWith("wrong port");
        }
        assertThat(pool.links.openLinks()).isEmpty();
    }

    @Test
    void membersComeAndGo() {
        End hub = new End();
        End first = new End();
        End second = new End();
        int port = hub.listen(REGTEST, somewhere(first));
        first.listen(REGTEST, at(hub, port));
        int other = second.listen(REGTEST, somewhere(hub));
        await().atMost(GENEROUS).until(() -> hub.links.linkTo(first.key()) != null);
        hub.links.setMembers(List.of(at(second, other)));
        await().atMost(GENEROUS)
                .until(() -> hub.links.linkTo(first.key()) == null && hub.links.linkTo(second.key()) != null);
    }
}
