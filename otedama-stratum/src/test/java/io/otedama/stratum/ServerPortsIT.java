package io.otedama.stratum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.netty.channel.EventLoop;
import io.otedama.error.ConfigurationException;
import io.otedama.stratum.transport.NewConnectionLimit;
import io.otedama.stratum.transport.StratumLimits;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests ports that are opened before their server starts. */
class ServerPortsIT extends ServerTest {
    private static final String SUBSCRIBE = "{\"id\":1,\"method\":\"mining.subscribe\",\"params\":[]}";

    private StratumServer old;
    private InetSocketAddress address;

    @BeforeEach
    void startOldServer() {
        engine.job = FakeJob.newBlock(1);
        old = start(limits -> limits, config -> config.acceptThreads(1));
        address = old.localAddress();
    }

    /** A server needs the threads of its ports until it has closed. */
    @AfterEach
    void closeServerFirst() {
        Objects.requireNonNull(server).close();
    }

    @ParameterizedTest
    @Tag(Tags.SLOW)
    @ValueSource(booleans = {true, false})
    void moreMinersThanTheBacklogWaitAndAreServedAfterTheStart(boolean nativeTransport) throws IOException {
        StratumConfig config =
                config().backlog(2).nativeTransport(nativeTransport).build();
        ServerPorts ports = holdAfterOldServer(config);
        List<MinerSocket> miners = new ArrayList<>();
        for (int i = 1; i <= 20; i++) {
            miners.add(miner().send(SUBSCRIBE));
            awaitHeld(ports, i);
        }

        StratumServer next = startOn(ports, config);

        for (MinerSocket miner : miners) {
            assertThat(miner.read()).contains("mining.notify");
        }
        assertThat(miner().handshake(true).request(MinerSocket.submit(1, "1"))).contains("true");
        assertThat(next.connections()).isEqualTo(21);
        assertThat(ports.release()).as("a served port is not released").isFalse();
        assertThat(miner().request(SUBSCRIBE)).contains("mining.notify");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aPortIsSharedOnlyOnRequest() throws IOException {
        ServerPorts ports = closeAfterTest(new ServerPorts(config().build()));

        assertThat(ports.hold(address, false)).isFalse();
        assertThat(ports.hold(address, true)).isTrue();
        old.close();

        miner();
        awaitHeld(ports, 1);
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "false, 2", "true, 1", "true, 2"})
    void anotherServerCannotJoinAPort(boolean isHeld, int acceptThreads) {
        if (isHeld) {
            holdAfterOldServer(config().build());
        }
        StratumServer other = closeAfterTest(
                new StratumServer(config().acceptThreads(acceptThreads).build()));
        other.attach(engine);

        assertThatThrownBy(other::start)
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("cannot listen on");
    }

    @Test
    void releasedPortsSendMinersAwayUntilTheServerStarts() throws IOException {
        StratumConfig config = config().build();
        ServerPorts ports = holdAfterOldServer(config);
        MinerSocket waiting = miner();
        awaitHeld(ports, 1);

        assertThat(ports.release()).isTrue();

        assertThat(waiting.read()).isNull();
        ports.hold(address, false);
        assertThatThrownBy(this::miner).isInstanceOf(ConnectException.class);
        startOn(ports, config);
        assertThat(miner().request(SUBSCRIBE)).contains("mining.notify");
    }

    @Test
    void atMostMaxConnectionsWait() throws IOException {
        ServerPorts ports = holdAfterOldServer(config().limits(StratumLimits.builder()
                        .maxConnections(2)
                        .maxConnectionsPerAddress(2)
                        .build())
                .build());
        miner();
        miner();
        awaitHeld(ports, 2);

        assertThat(miner().read()).isNull();
        assertThat(ports.heldConnections()).isEqualTo(2);
    }

    @Test
    void oneAddressCannotTakeEveryPlace() throws IOException {
        ServerPorts ports = holdAfterOldServer(limitedToOnePerAddress().build());
        miner();
        awaitHeld(ports, 1);

        assertThat(miner().read()).isNull();
    }

    @Test
    void aLoadBalancerMayTakeManyPlaces() throws IOException {
        ServerPorts ports = holdAfterOldServer(
                limitedToOnePerAddress().proxies(List.of("127.0.0.1/32")).build());
        miner();
        miner();

        awaitHeld(ports, 2);
    }

    @Test
    void allPortsShareTheFilesThatTheProcessCanSpare() throws IOException {
        ServerPorts ports =
                closeAfterTest(new ServerPorts(config().eventLoops(1).build(), 1));
        InetSocketAddress second = new InetSocketAddress(address.getAddress(), FreePort.find());
        old.close();
        assertThat(List.of(address, second)).allMatch(each -> ports.hold(each, false));
        miner();
        awaitHeld(ports, 1);

        CompletableFuture<Void> isDone = new CompletableFuture<>();
        ports.loops().loops().get(0).execute(isDone::join); // A busy event loop lags behind the accept threads.
        try {
            assertThat(closeAfterTest(new MinerSocket(second)).read()).isNull();
        } finally {
            isDone.complete(null);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aMinerThatResetsItsConnectionLeavesQuietly() throws IOException {
        ServerPorts ports = holdAfterOldServer(config().build());
        MinerSocket impatient = miner();
        awaitHeld(ports, 1);

        impatient.socket.setSoLinger(true, 0);
        impatient.close();

        awaitHeld(ports, 0);
        assertThat(logged.list).noneMatch(event -> event.getThrowableProxy() != null);
    }

    /** Otherwise they would exceed the server's limit on connections whose PROXY header has not been read. */
    @Test
    void theServerGetsThemNoFasterThanItReadsThem() throws IOException {
        ServerPorts ports = holdAfterOldServer(config().eventLoops(1).build());
        int count = 5 * NewConnectionLimit.PER_TURN;
        for (int i = 0; i < count; i++) {
            miner();
        }
        awaitHeld(ports, count);
        EventLoop loop = ports.loops().loops().get(0);
        CompletableFuture<Void> isServed = new CompletableFuture<>();
        CompletableFuture<Integer> inFirstTurn = new CompletableFuture<>();
        AtomicInteger received = new AtomicInteger();

        loop.execute(isServed::join);
        ports.serve(address, (channel, from) -> {
            received.incrementAndGet();
            var unused = loop.schedule(() -> inFirstTurn.complete(received.get()), 1, TimeUnit.NANOSECONDS);
        });
        isServed.complete(null);

        assertThat(inFirstTurn.join()).isLessThanOrEqualTo(NewConnectionLimit.PER_TURN);
        await().atMost(Duration.ofMinutes(5)).until(() -> received.get() == count);
    }

    private StratumConfig.Builder limitedToOnePerAddress() {
        return config().exemptNetworks(List.of())
                .limits(StratumLimits.builder().maxConnectionsPerAddress(1).build());
    }

    private StratumConfig.Builder config() {
        return StratumConfig.builder().listen(address).eventLoops(2);
    }

    private ServerPorts holdAfterOldServer(StratumConfig config) {
        ServerPorts ports = closeAfterTest(new ServerPorts(config));
        old.close();
        assertThat(ports.hold(address, false)).isTrue();
        return ports;
    }

    private StratumServer startOn(ServerPorts ports, StratumConfig config) {
        StratumServer next = new StratumServer(config);
        server = next;
        next.attach(engine);
        next.adopt(ports);
        next.start();
        return next;
    }

    private MinerSocket miner() throws IOException {
        return closeAfterTest(new MinerSocket(address));
    }

    private static void awaitHeld(ServerPorts ports, int count) {
        await().pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofMinutes(5))
                .until(() -> ports.heldConnections() == count);
    }
}
