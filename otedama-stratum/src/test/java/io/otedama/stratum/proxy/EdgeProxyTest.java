package io.otedama.stratum.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.spi.PoolClock;
import io.otedama.stratum.MinerSocket;
import io.otedama.stratum.V2Peer;
import io.otedama.stratum.transport.StratumLimits;
import io.otedama.stratum.v2.frame.FrameWriter;
import io.otedama.stratum.v2.message.CommonMessages.Reconnect;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnection;
import io.otedama.stratum.v2.message.CommonMessages.SetupConnectionSuccess;
import io.otedama.stratum.v2.message.MiningMessages.NewExtendedMiningJob;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannel;
import io.otedama.stratum.v2.message.MiningMessages.OpenExtendedMiningChannelSuccess;
import io.otedama.stratum.v2.message.MiningMessages.SetNewPrevHash;
import io.otedama.stratum.v2.message.MiningMessages.SubmitSharesExtended;
import io.otedama.stratum.v2.message.MiningMessages.UpdateChannel;
import io.otedama.stratum.v2.message.SetupFlags;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.stratum.v2.noise.NoiseResponder;
import io.otedama.stratum.v2.noise.ServerIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Tests the edge proxy between hostile miners and pools that drop it. The test acts as the pools. */
class EdgeProxyTest {
    private static final Duration SOON = Duration.ofMinutes(5);
    private static final long CHANNEL = 7;
    private static final int JOB = 5;
    private static final byte[] PREFIX = {1, 2, 3, 4};
    private static final String NOTIFY = "\"method\":\"mining.notify\"";
    private static final int REGTEST_BITS = 0x207fffff;

    private final SecureRandom random = new SecureRandom();
    private final AuthorityKeyPair authority = AuthorityKeyPair.generate(random);
    private final List<AutoCloseable> open = new ArrayList<>();
    private ServerSocket first;
    private ServerSocket second;
    private EdgeProxy proxy;
    private SetupConnection setup;
    private OpenExtendedMiningChannel wish;

    @BeforeEach
    void start() throws IOException {
        first = pool();
        second = pool();
        start(new EdgeProxy(config()));
    }

    private ProxyConfig config() {
        List<UpstreamAddress> pools = List.of(upstream(first), upstream(second));
        return ProxyConfig.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), pools)
                .withBatch(Duration.ofSeconds(1));
    }

    private void start(EdgeProxy made) {
        proxy = made;
        open.add(made);
        made.start();
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable one : open) {
            one.close();
        }
    }

    private ServerSocket pool() throws IOException {
        ServerSocket made = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        made.setSoTimeout((int) SOON.toMillis());
        open.add(made);
        return made;
    }

    private UpstreamAddress upstream(ServerSocket pool) {
        return new UpstreamAddress("127.0.0.1", pool.getLocalPort(), authority.publicKey());
    }

    private MinerSocket machine() throws IOException {
        return machine("x");
    }

    private MinerSocket machine(String password) throws IOException {
        MinerSocket machine = new MinerSocket(proxy.localAddress());
        open.add(machine);
        machine.send("{\"id\":1,\"method\":\"mining.subscribe\",\"params\":[]}");
        machine.send("{\"id\":2,\"method\":\"mining.authorize\",\"params\":[\"farm.one\",\"" + password + "\"]}");
        return machine;
    }

    /**
     * Accepts the proxy's connection, completes handshake and setup, grants a channel with a very easy target, and
     * sends a job.
     */
    private V2Peer takeChannel(ServerSocket pool) throws Exception {
        return takeChannel(pool, 0);
    }

    private V2Peer takeChannel(ServerSocket pool, long setupFlags) throws Exception {
        V2Peer peer = new V2Peer(pool.accept());
        open.add(peer);
        ServerIdentity identity = new ServerIdentity(authority, Duration.ofHours(1), PoolClock.system(), random);
        NoiseResponder.Response answer =
                new NoiseResponder(identity, random).respond(peer.readRaw(NoiseResponder.ACT1_BYTES));
        peer.sendRaw(answer.act2());
        peer.encrypted(answer.keys().sending(), answer.keys().receiving());
        setup = peer.expect(SetupConnection.class);
        peer.send(new SetupConnectionSuccess(2, setupFlags));
        wish = peer.expect(OpenExtendedMiningChannel.class);
        peer.send(new OpenExtendedMiningChannelSuccess(
                wish.requestId(),
                CHANNEL,
                Difficulty.of("0.0000000003").toTarget(1),
                Uplink.EXTRANONCE_BYTES,
                PREFIX,
                0));
        peer.send(new NewExtendedMiningJob(
                CHANNEL, JOB, FrameWriter.ABSENT, 0x20000000L, true, List.of(), new byte[] {10, 11}, new byte[] {20}));
        peer.send(new SetNewPrevHash(CHANNEL, JOB, Hash256.ZERO, 1_700_000_000L, REGTEST_BITS));
        return peer;
    }

    private static String readUntil(MinerSocket machine, String text) throws IOException {
        String line = Objects.requireNonNull(machine.read());
        while (!line.contains(text)) {
            line = Objects.requireNonNull(machine.read());
        }
        return line;
    }

    private static String submit(String job) {
        return submit(job, "00000001");
    }

    private static String submit(String job, String extranonce2) {
        return "{\"id\":9,\"method\":\"mining.submit\",\"params\":[\"farm.one\",\"" + job + "\",\"" + extranonce2
                + "\",\"6553f100\",\"2\"]}";
    }

    @Test
    void requestsMeanWhatTheyMeanToAPool() throws Exception {
        MinerSocket machine = machine();
        takeChannel(first);
        readUntil(machine, NOTIFY);
        machine.send("{\"id\":null,\"method\":\"mining.ping\",\"params\":[]}");
        machine.send(submit("1", "       1"));
        assertThat(machine.read()).contains("\"id\":9").contains("true");
        machine.send(submit("1", "        "));
        assertThat(machine.read()).contains("\"id\":9").contains("extranonce2");
    }

    @Test
    void aMachineIsAnsweredInAsciiAsByAPool() throws Exception {
        MinerSocket machine = new MinerSocket(proxy.localAddress());
        open.add(machine);

        machine.send("{\"id\":1,\"method\":\"mining.configure\",\"params\":[[\"gr\\u00fcn\"],{}]}");

        assertThat(machine.read()).isEqualTo("{\"id\":1,\"result\":{\"gr\\u00FCn\":false},\"error\":null}");
    }

    @Test
    void aMachineLeavesWorkWithoutTransactionsAtOnceAndIsPaidForIt() throws Exception {
        MinerSocket machine = machine();
        V2Peer pool = takeChannel(first);
        assertThat(readUntil(machine, NOTIFY)).endsWith("true]}");
        for (int job = JOB + 1; job <= JOB + 2; job++) {
            List<Hash256> branch = List.of(Hash256.ZERO);
            pool.send(new NewExtendedMiningJob(
                    CHANNEL, job, 1_700_000_000L, 0x20000000L, true, branch, new byte[] {10, 11}, new byte[] {20}));
            assertThat(readUntil(machine, NOTIFY)).endsWith((job == JOB + 1) + "]}");
        }
        machine.send(submit("1"));
        assertThat(machine.read()).contains("\"id\":9").contains("\"result\":true");
    }

    @Test
    void aPoolHearsWhichMachineItIsAndHowFast() throws Exception {
        MinerSocket machine = new MinerSocket(proxy.localAddress());
        open.add(machine);
        machine.send("{\"id\":1,\"method\":\"mining.subscribe\",\"params\":[\"NerdMinerV2/1.7\"]}");
        machine.send("{\"id\":3,\"method\":\"mining.suggest_difficulty\",\"params\":[0.00015]}");
        machine.send("{\"id\":2,\"method\":\"mining.authorize\",\"params\":[\"farm.one\",\"x\"]}");
        V2Peer pool = takeChannel(first);
        assertThat(setup.vendor() + "/" + setup.hardwareVersion()).isEqualTo("NerdMinerV2/1.7");
        assertThat(wish.nominalHashRate()).as("of 2^-12").isBetween(209_000f, 211_000f);
        readUntil(machine, NOTIFY);
        machine.send("{\"id\":4,\"method\":\"mining.suggest_difficulty\",\"params\":[0.003]}");
        assertThat(pool.expect(UpdateChannel.class).nominalHashRate())
                .as("of 2^-8")
                .isBetween(3_340_000f, 3_380_000f);
    }

    @ParameterizedTest
    @CsvSource({"x, 0.000000000232830643653869", "md=0.0000000003, 0.0000000003"})
    void aMachineIsToldAPowerOfTwoUnlessItAskedForWhatThePoolWants(String password, String told) throws Exception {
        MinerSocket machine = machine(password);
        takeChannel(first);
        assertThat(readUntil(machine, "\"method\":\"mining.set_difficulty")).contains("[" + told + "]");
    }

    /** The pool's difficulty is 3e-10, and the network's is 4.66e-10. */
    @ParameterizedTest
    @CsvSource({
        "d=0.0000000003, 0.0000000003",
        "d=0.00000000001, 0.00000000001",
        "sd=0.00000000025, 0.00000000025",
        "md=0.00000000029999, 0.00000000029999",
        "d=0.00000000001;md=0.0000000001, 0.0000000001",
        "sd=0.00000000001, 0.000000000232830643653869",
        "sd=0.0000000004, 0.000000000232830643653869"
    })
    void whatAMachineAskedForStaysUnlessThePoolHasMovedOn(String password, String told) throws Exception {
        MinerSocket machine = machine(password);
        takeChannel(first);
        assertThat(readUntil(machine, "\"method\":\"mining.set_difficulty")).contains("[" + told + "]");
    }

    @Test
    void aFixedDifficultyIsThePoolsFloorUnlessTheNetworkIsEasier() throws Exception {
        machine("d=50000");
        V2Peer pool = takeChannel(first);
        assertThat(wish.maxTarget()).isEqualTo(Difficulty.of(50_000).toTarget(1));
        assertThat(pool.expect(UpdateChannel.class).maximumTarget()).isEqualTo(Target.MAX);
    }

    @Test
    void aMachineHearsItsDifficultyAgainWhileNothingHappens() throws Exception {
        start(new EdgeProxy(config(), StratumLimits.defaults(), Duration.ofMillis(50), SOON));
        MinerSocket machine = machine();
        takeChannel(first);
        readUntil(machine, NOTIFY);
        assertThat(machine.read()).contains("mining.set_difficulty");
    }

    @Test
    void aPoolThatDropsTheChannelAtOnceIsLeftForTheNext() throws Exception {
        MinerSocket machine = machine();
        V2Peer dropping = takeChannel(first);
        readUntil(machine, NOTIFY);
        dropping.close();

        takeChannel(second); // Without a failover, accept() would time out.
        assertThat(readUntil(machine, NOTIFY)).contains("\"2\"");
        first.setSoTimeout(1);
        assertThat(catchThrowable(first::accept))
                .as("the first pool is not connected to again")
                .isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void aMachineGoesOnceWhereAPoolSendsIt() throws Exception {
        MinerSocket machine = machine();
        ServerSocket elsewhere = pool();
        ServerSocket further = pool();
        V2Peer sending = takeChannel(first);
        readUntil(machine, NOTIFY);
        sending.send(new Reconnect("127.0.0.1", elsewhere.getLocalPort()));
        V2Peer sendingOn = takeChannel(elsewhere);
        assertThat(readUntil(machine, NOTIFY)).contains("\"2\"");

        sendingOn.send(new Reconnect("127.0.0.1", further.getLocalPort()));
        takeChannel(second); // The proxy goes to the next configured pool instead.
        assertThat(readUntil(machine, NOTIFY)).contains("\"3\"");
    }

    @Test
    void aMachineGoesBackToTheFirstPoolAsSoonAsThatTakesIt() throws Exception {
        start(new EdgeProxy(config(), StratumLimits.defaults(), SOON, Duration.ofMillis(100)));
        MinerSocket machine = machine();
        V2Peer dropping = takeChannel(first);
        readUntil(machine, NOTIFY);
        dropping.close();
        V2Peer backup = takeChannel(second);
        assertThat(readUntil(machine, NOTIFY)).contains("\"2\"");

        V2Peer again = takeChannel(first);
        assertThat(readUntil(machine, NOTIFY)).contains("\"3\"");
        assertThat(backup.read()).as("the end").isNull();
        machine.send(submit("3"));
        assertThat(readUntil(machine, "\"id\":9")).contains("true");
        assertThat(again.expect(SubmitSharesExtended.class).jobId()).isEqualTo(JOB);
    }

    @Test
    void aConnectionMinesForOneAccount() throws Exception {
        MinerSocket machine = machine();
        machine.send("{\"id\":3,\"method\":\"mining.authorize\",\"params\":[\"other.two\",\"x\"]}");
        assertThat(readUntil(machine, "\"id\":3"))
                .contains("[24,\"this connection already mines for farm: open another connection for other.two\"");
        takeChannel(first);
        readUntil(machine, NOTIFY);
        machine.send("{\"id\":4,\"method\":\"mining.authorize\",\"params\":[\"farm.two\",\"x\"]}");
        assertThat(machine.read()).contains("\"id\":4").contains("true");
        machine.send(submit("1").replace("farm.one", "other.two"));
        assertThat(machine.read()).contains("[24,");
        machine.send(submit("1").replace("farm.one", "farm.two"));
        assertThat(machine.read()).contains("true");
    }

    @Test
    void anAddressMayBePartedFromItsWorkersByAnUnderscore() throws Exception {
        String address = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
        MinerSocket machine = new MinerSocket(proxy.localAddress());
        open.add(machine);
        machine.send("{\"id\":2,\"method\":\"mining.authorize\",\"params\":[\"" + address + "_one\",\"x\"]}");
        takeChannel(first);
        readUntil(machine, "\"id\":2");
        machine.send("{\"id\":3,\"method\":\"mining.authorize\",\"params\":[\"" + address + ".two\",\"x\"]}");
        assertThat(readUntil(machine, "\"id\":3")).contains("true");
    }

    @Test
    void addressesOnMergedChainsGoWithTheUserName() throws Exception {
        String address = "BPeXfHGFdYWnQYoMa7gfRNBNQWnNXTUm3B";
        MinerSocket machine = new MinerSocket(proxy.localAddress());
        open.add(machine);
        machine.send("{\"id\":2,\"method\":\"mining.authorize\",\"params\":[\"farm.one\",\"x,d=64,BELLS=" + address
                + "\"]}");
        takeChannel(first);
        assertThat(wish.userIdentity()).isEqualTo("farm.one.bells=" + address);
    }

    @Test
    void whatAPasswordSaysOfACoinIsThePoolsToJudge() throws Exception {
        MinerSocket machine = new MinerSocket(proxy.localAddress());
        open.add(machine);
        machine.send("{\"id\":2,\"method\":\"mining.authorize\",\"params\":[\"farm.one\",\"d=64,id=7,DOGE=abc\"]}");
        takeChannel(first);
        assertThat(wish.userIdentity()).isEqualTo("farm.one.doge=abc");
    }

    @Test
    void silenceTakesNoMachinesPlaceAndEndsAsAtAPoolsPort() throws Exception {
        StratumLimits limits = StratumLimits.builder()
                .handshakeMillis(3_000)
                .maxConnectionsPerAddress(3)
                .build();
        ProxyConfig one = config();
        ProxyConfig few =
                new ProxyConfig(one.listen(), one.upstreams(), one.algorithm(), one.nominalHashrate(), one.batch(), 1);
        start(new EdgeProxy(few, limits, SOON, SOON));
        List<MinerSocket> silent = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            silent.add(from("127.0.0.9"));
        }
        assertThat(from("127.0.0.9").read()).as("one more of that address").isNull();
        MinerSocket machine = machine();
        takeChannel(first);
        readUntil(machine, NOTIFY);
        MinerSocket second = machine();
        assertThat(readUntil(second, "\"id\":2")).contains("limit of 1 miners");
        for (MinerSocket each : silent) {
            assertThat(each.read()).isNull();
        }
        machine.send("{\"id\":4,\"method\":\"mining.ping\",\"params\":[]}");
        assertThat(readUntil(machine, "pong")).contains("\"id\":4");
    }

    private MinerSocket from(String address) throws IOException {
        MinerSocket socket = new MinerSocket(new Socket(
                InetAddress.getLoopbackAddress(), proxy.localAddress().getPort(), InetAddress.getByName(address), 0));
        open.add(socket);
        return socket;
    }

    @Test
    void machinesRollNoVersionWhereThePoolFixesIt() throws Exception {
        MinerSocket machine = machine();
        V2Peer fixed = takeChannel(first, SetupFlags.REQUIRES_FIXED_VERSION);
        readUntil(machine, "\"id\":2");
        assertThat(machine.read()).contains("mining.set_version_mask").contains("[\"00000000\"]");
        readUntil(machine, NOTIFY);
        machine.send(submit("1"));
        assertThat(readUntil(machine, "\"id\":9")).contains("true");
        fixed.close();

        takeChannel(second);
        assertThat(machine.read()).contains("mining.set_version_mask").contains("[\"1fffe000\"]");
    }

    @Test
    void aShareOfAnOldConnectionIsNeverSentOverANewOne() throws Exception {
        MinerSocket machine = machine();
        V2Peer old = takeChannel(first);
        readUntil(machine, NOTIFY);
        machine.send(submit("1")); // The share is batched for up to a second.
        assertThat(readUntil(machine, "\"id\":9")).contains("true");
        old.close();

        V2Peer fresh = takeChannel(second); // The new connection uses the same channel and job IDs.
        await().atMost(SOON).until(() -> proxy.counts().sharesLost() == 1);
        machine.close();
        assertThat(fresh.read()).as("nothing but the end").isNull();
    }

    @Test
    void theLogSaysWhereAMachineMinesAndThatItHasLeft() throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger(EdgeProxy.class);
        ListAppender<ILoggingEvent> lines = new ListAppender<>();
        lines.start();
        logger.setLevel(Level.INFO);
        logger.addAppender(lines);
        open.add(() -> logger.detachAppender(lines));
        MinerSocket machine = machine();
        takeChannel(first);
        readUntil(machine, NOTIFY);
        machine.close();
        String pool = upstream(first).toString();
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(List.copyOf(lines.list))
                        .extracting(ILoggingEvent::getFormattedMessage)
                        .containsExactly("farm.one is mining at " + pool, "farm.one has disconnected from " + pool));
    }

    @Test
    void aMachineThatDoesNotReadIsDropped() throws Exception {
        MinerSocket machine = new MinerSocket(proxy.localAddress(), 4_096);
        open.add(machine);
        byte[] ping = ("{\"id\":\"" + "x".repeat(15_000) + "\",\"method\":\"mining.ping\",\"params\":[]}\n")
                .getBytes(StandardCharsets.US_ASCII);
        await().atMost(SOON).until(() -> proxy.counts().machines() == 1);
        Throwable broken = null;
        for (int i = 0; i < 4_000 && broken == null; i++) { // This sends 60 MB, more than any kernel buffer holds.
            broken = catchThrowable(() -> machine.socket.getOutputStream().write(ping));
        }
        assertThat(broken).isInstanceOf(IOException.class);
        await().atMost(SOON).until(() -> proxy.counts().machines() == 0);
    }

    @Test
    void aMachineThatReadsGetsEveryAnswerOfABurst() throws Exception {
        MinerSocket machine = new MinerSocket(proxy.localAddress());
        open.add(machine);
        int pings = 3_000;
        machine.sendRaw("{\"id\":3,\"method\":\"mining.ping\",\"params\":[]}\n".repeat(pings));
        for (int i = 0; i < pings; i++) {
            assertThat(machine.read()).contains("pong");
        }
    }
}
