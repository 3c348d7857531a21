package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Address;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Sha256d;
import io.otedama.chain.Target;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.event.PoolEvent;
import io.otedama.job.Job;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.embed.OtedamaBuilder;
import io.otedama.pool.testkit.SolvedShare;
import io.otedama.security.TlsFiles;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.UpstreamPool;
import io.otedama.spi.UpstreamVerdict;
import io.otedama.stratum.TlsUse;
import io.otedama.stratum.client.ClientListener;
import io.otedama.stratum.client.DisconnectReason;
import io.otedama.stratum.client.ReconnectPolicy;
import io.otedama.stratum.client.StratumClient;
import io.otedama.stratum.client.StratumClientBuilder;
import io.otedama.stratum.client.StratumJob;
import io.otedama.stratum.client.SubmitReply;
import io.otedama.stratum.client.sv2.Sv2Client;
import io.otedama.stratum.client.sv2.Sv2ClientBuilder;
import io.otedama.stratum.client.sv2.Sv2Job;
import io.otedama.stratum.upstream.StratumUpstream;
import io.otedama.stratum.v2.noise.AuthorityKeyPair;
import io.otedama.testkit.Tags;
import io.otedama.testkit.TestCertificate;
import io.otedama.testkit.VirtualClock;
import io.otedama.upstream.SourceStatus;
import io.otedama.upstream.UpstreamTrial;
import io.otedama.upstream.WorkSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests real pools chained as upstreams, over real sockets, on simulated chains. */
@Tag(Tags.SLOW)
class UpstreamIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /** The source that is ready first can have two turns before the other has its first. */
    private static final Duration TWO_TURNS = Duration.ofSeconds(60);

    /** One hash in 16 is a share, and one in 65,536 a block. */
    private static final Difficulty SHARE = Difficulty.powerOfTwoFor(Target.ofCompact(0x200fffff), 1);

    private static final int BLOCK_BITS = 0x1f00ffff;
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final RegtestChain chain =
            closeAfterTest(RegtestChain.builder().bits(BLOCK_BITS).build());
    private final RegtestServer daemon = closeAfterTest(RegtestServer.start(chain));
    private final List<PoolEvent> events = new CopyOnWriteArrayList<>();
    private final AtomicInteger disconnects = new AtomicInteger();
    private int extranonce;

    @AfterEach
    void closeEverything() throws Exception {
        for (AutoCloseable part : resources) {
            part.close();
        }
    }

    @Test
    void minersFailOverFromV1ToV2ToTheOwnNodeWithoutReconnecting() {
        Otedama first = closeAfterTest(hub().start());
        Otedama second = closeAfterTest(hub().sv2("127.0.0.1:0").start());
        Otedama farm = closeAfterTest(hub().listener(events::add)
                .upstream("first", u -> u.url(v1(first)).user("farm"))
                .upstream("second", u -> u.url(v2(second)).user("farm").priority(2))
                .upstream("own", u -> u.priority(3))
                .start());
        StratumClient miner = miner(farm, "cgminer/4");

        StratumJob onFirst = awaitJobFrom(farm, miner, 0);
        mineAndExpectAt(farm, 0, first, miner, onFirst);

        first.close();
        StratumJob onSecond = awaitJobFrom(farm, miner, 1);
        assertThat(onSecond.clean()).isTrue();
        assertThat(solve(onFirst, false).submit(miner).code()).isEqualTo(SubmitReply.JOB_NOT_FOUND);
        mineAndExpectAt(farm, 1, second, miner, onSecond);

        second.close();
        StratumJob onOwn = awaitJobFrom(farm, miner, 2);
        assertThat(solve(onSecond, false).submit(miner).code()).isEqualTo(SubmitReply.JOB_NOT_FOUND);
        assertThat(solve(onOwn, true).submit(miner).accepted()).isTrue();
        await().atMost(TIMEOUT).until(() -> farm.snapshot().blocks().size() == 1);

        assertThat(disconnects).hasValue(0);
        assertThat(farm.health().ready()).isTrue();
        assertThat(farm.snapshot().creditedShares()).isEqualTo(7);
        await().atMost(TIMEOUT)
                .until(() -> events.stream()
                        .anyMatch(e -> e instanceof PoolEvent.SourceChanged c
                                && c.source().equals("own")));
    }

    @Test
    void poolWithoutANodeForwardsOnlyValidSharesAndRecordsNoBlock() {
        Otedama hub = closeAfterTest(hub().start());
        Otedama farm = closeAfterTest(local().listener(events::add)
                .set("guard.exempt", List.of("192.0.2.0/24"))
                .upstreamChain("bitcoin-regtest")
                .upstream("hub", u -> u.url(v1(hub)).user("farm"))
                .start());
        StratumClient miner = miner(farm, "cgminer/4");
        StratumJob job = awaitJobFrom(farm, miner, 0);

        SolvedShare good = solve(job, false);
        assertThat(good.submit(miner).accepted()).isTrue();
        assertThat(good.submit(miner).code()).isEqualTo(SubmitReply.DUPLICATE_SHARE);
        assertThat(solve(job, false, job.time() - 1, 0).submit(miner).message())
                .isEqualTo(ShareVerdict.TIME_TOO_OLD.message());
        assertThat(solve(job, false, job.time() + 1_200, 0).submit(miner).message())
                .isEqualTo(ShareVerdict.TIME_TOO_NEW.message());
        assertThat(solve(job, false, job.time(), 0x100).submit(miner).message())
                .isEqualTo(ShareVerdict.BAD_VERSION_BITS.message());
        SolvedShare block = solve(job, true);
        assertThat(block.submit(miner).accepted()).isTrue();

        await().atMost(TIMEOUT).until(() -> hub.snapshot().blocks().size() == 1);
        await().atMost(TIMEOUT).until(() -> status(farm, 0).count(UpstreamVerdict.ACCEPTED) == 2);
        assertThat(status(farm, 0).verdicts()).containsOnlyKeys(UpstreamVerdict.ACCEPTED);
        await().atMost(TIMEOUT).until(() -> events.stream().anyMatch(PoolEvent.UpstreamBlock.class::isInstance));
        assertThat(farm.snapshot().blocks()).isEmpty();
        assertThat(farm.snapshot().earned()).isZero();
        await().atMost(TIMEOUT)
                .until(() ->
                        miner.currentJob().previousBlock().equals(chain.tip().hash()));

        StratumJob last = awaitJobFrom(farm, miner, 0);
        hub.close();
        await().atMost(TIMEOUT).until(() -> !farm.health().ready());
        for (int i = 0; i < 150; i++) {
            assertThat(solve(last, false).submit(miner).code())
                    .as("share %d on the last job, which the miner is not to blame for", i)
                    .isEqualTo(SubmitReply.JOB_NOT_FOUND);
        }
        assertThat(disconnects).hasValue(0);
    }

    @Test
    void minerWith750ByteCoinbaseLimitMinesBehindATidesPoolWithAHundredPayees(@TempDir Path data) {
        Otedama hub = closeAfterTest(
                hub().payout("tides").sv2("127.0.0.1:0").data(data).start());
        for (int payee = 0; payee < 100; payee++) {
            byte[] script =
                    ByteBuffer.allocate(22).putShort((short) 0x14).putInt(payee).array();
            String address =
                    Address.ofScript(script, chain.network()).orElseThrow().canonical();
            try (StratumClient miner = miner(hub, "otedama/0.1", address)) {
                assertThat(solve(awaitJob(miner), false).submit(miner).accepted())
                        .isTrue();
            }
        }
        Hash256 before = hub.snapshot().job().previousBlock();
        StratumClient large = miner(hub, "otedama/0.1", ADDRESS);
        solve(awaitJob(large), true).submit(large);
        await().atMost(TIMEOUT).until(() -> !large.currentJob().previousBlock().equals(before));
        assertThat(large.currentJob().coinbaseFrame()).hasSizeGreaterThan(3_000);
        assertThat(trial(StratumUpstream.of(v2(hub), ADDRESS)).coinbaseBytes()).isBetween(501, 750);

        Otedama farm = closeAfterTest(local().dashboard(0)
                .upstreamChain("bitcoin-regtest")
                .upstream("hub", u -> u.url(v1(hub)).user(ADDRESS).password("hunter2"))
                .start());
        StratumClient small = closeAfterTest(StratumClient.builder()
                .server(farm.stratumAddress())
                .user("nerd")
                .userAgent("NerdMinerV2/1.6")
                .reconnect(ReconnectPolicy.OFF)
                .build());
        assertThatThrownBy(() -> small.start().join()).isInstanceOf(CompletionException.class);
        StratumClient antminer = miner(farm, "Antminer S19/1");
        StratumJob job = awaitJobFrom(farm, antminer, 0);
        assertThat(job.coinbaseFrame()).hasSizeBetween(501, 750);
        assertThat(solve(job, false).submit(antminer).accepted()).isTrue();
        await().atMost(TIMEOUT).until(() -> status(farm, 0).count(UpstreamVerdict.ACCEPTED) == 1);

        assertThat(status(farm, 0).problem()).isEmpty();
        assertThat(get(farm, "api/v1/upstreams")).contains("\"name\":\"hub\"", "\"ACTIVE\"", "\"accepted\":1");
        assertThat(get(farm, "metrics")).contains("otedama_upstream_shares_accepted_total 1");
        assertThat(get(farm, "api/v1/pool")).contains("bitcoin-regtest");
        assertThat(farm.health().toString()).contains("mining for hub").doesNotContain("hunter2");
    }

    @Test
    void anUpstreamCanBeReachedOverTlsIfItsCertificateIsTrusted(@TempDir Path files) throws Exception {
        TestCertificate certificate = TestCertificate.of("EC", "localhost", Duration.ofDays(1));
        TlsFiles pem = certificate.write(files);
        Otedama hub = closeAfterTest(hub().tls(pem.certificates(), pem.key())
                .port("127.0.0.1:0", port -> port.tls(TlsUse.REQUIRED))
                .start());
        StratumUpstream login = StratumUpstream.of(
                "stratum+ssl://127.0.0.1:" + hub.stratumAddresses().get(1).getPort(), "farm");

        assertThat(trial(login).problem().toString()).contains("certificate is not trusted", "trustStore");
        StratumUpstream plain = StratumUpstream.of(login.url().replace("ssl", "tcp"), "farm");
        assertThat(trial(plain).problem().remedy()).contains("stratum+ssl://");
        UpstreamTrial trusted = trial(login.withTls(certificate.clientContext()));
        assertThat(trusted.problem()).isNull();
        assertThat(trusted.extranonceBytes()).isEqualTo(8);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void hubDifficultyStartsAtTheDefaultAndRisesToAMinersMinimum(boolean overV2) {
        Difficulty start = Difficulty.powerOfTwoFor(Target.ofCompact(0x2003ffff), 1);
        Difficulty minimum = Difficulty.powerOfTwoFor(Target.ofCompact(0x1f3fffff), 1);
        Otedama hub = closeAfterTest(withVardiff(SHARE)
                .sv2("127.0.0.1:0")
                .node(daemon.url())
                .address(ADDRESS)
                .start());
        Otedama farm = closeAfterTest(withVardiff(start)
                .upstreamChain("bitcoin-regtest")
                .upstream("hub", u -> u.url(overV2 ? v2(hub) : v1(hub)).user("farm"))
                .start());
        assertThat(((Job) farm.snapshot().job()).difficultyCap()).isEqualTo(start);
        StratumClient miner = closeAfterTest(StratumClient.builder()
                .server(farm.stratumAddress())
                .user("rental")
                .password("md=" + minimum)
                .build());
        miner.start().join();

        assertThat(solve(awaitJobFrom(farm, miner, 0), false).submit(miner).accepted())
                .isTrue();

        await().atMost(TIMEOUT).until(() -> ((Job) farm.snapshot().job()).difficultyCap(), minimum::equals);
        assertThat(farm.health().components())
                .filteredOn(part -> part.component().equals("upstreams"))
                .extracting(ComponentHealth::status)
                .containsExactly(ComponentHealth.Status.UP);
    }

    @Test
    void aWrongAuthorityKeyHasItsOwnRemedy() {
        Otedama hub = closeAfterTest(hub().sv2("127.0.0.1:0").start());
        String url = v2(hub).replaceFirst(
                        "/.*",
                        "/" + AuthorityKeyPair.generate(new SecureRandom()).publicKey());

        assertThat(trial(StratumUpstream.of(url, "farm")).problem().remedy()).contains("Compare the key");
    }

    private UpstreamTrial trial(StratumUpstream login) {
        UpstreamPool.Request request = new UpstreamPool.Request(7, StratumClientBuilder.BIP320_MASK, 1);
        return UpstreamTrial.of("upstreams[0]", WorkSource.of("hub", login.open()), chain.network(), request, TIMEOUT);
    }

    @Test
    void v2ShareIsForwardedThroughFourAndSixByteExtranonces() {
        Otedama hub = closeAfterTest(hub().start());
        Otedama farm = closeAfterTest(behind(hub).upstreamExtranonce(6).start());
        Otedama leaf = closeAfterTest(
                behind(farm).upstreamExtranonce(4).sv2("127.0.0.1:0").start());
        Sv2ClientBuilder miners = v2Miners(leaf);
        Sv2Client wide = closeAfterTest(miners.extended(8).build());
        assertThatThrownBy(() -> wide.start().join()).isInstanceOf(CompletionException.class);
        Sv2Client miner = closeAfterTest(miners.extended(2).build());
        miner.start().join();
        Sv2Job job = await().atMost(TIMEOUT).until(miner::currentJob, Objects::nonNull);

        assertThat(mine(miner, job).accepted()).isTrue();

        await().atMost(TIMEOUT).until(() -> status(farm, 0).count(UpstreamVerdict.ACCEPTED) == 1);
        assertThat(hub.snapshot().creditedShares()).isOne();
    }

    /** Stratum V2 sends a job's earliest time, which must not be carried over from another upstream's clock. */
    @Test
    void aV2MinerSurvivesAFailoverFromAnUpstreamWhoseClockIsAhead() {
        VirtualClock later = new VirtualClock(System.currentTimeMillis() / 1000 + 3_600);
        RegtestChain sameTip = closeAfterTest(
                RegtestChain.builder().bits(BLOCK_BITS).clock(later).build());
        Otedama ahead = closeAfterTest(
                local().node(closeAfterTest(RegtestServer.start(sameTip)).url())
                        .address(ADDRESS)
                        .start());
        Otedama backup = closeAfterTest(hub().start());
        Otedama farm = closeAfterTest(behind(ahead)
                .upstream("backup", u -> u.url(v1(backup)).user("farm").priority(2))
                .sv2("127.0.0.1:0")
                .start());
        await().atMost(TIMEOUT).until(() -> farm.snapshot().job().curTime() >= later.epochMillis() / 1000);
        Sv2Client miner = closeAfterTest(v2Miners(farm).extended(4).build());
        miner.start().join();
        Sv2Job before = await().atMost(TIMEOUT).until(miner::currentJob, Objects::nonNull);

        ahead.close();
        await().atMost(TIMEOUT).until(() -> farm.snapshot().job().curTime() < before.time());
        long first = farm.snapshot().job().number();
        Sv2Job job = await().atMost(TIMEOUT).until(miner::currentJob, now -> now.id() >= first);

        assertThat(job.previousBlock()).isEqualTo(before.previousBlock());
        assertThat(mine(miner, job).accepted()).isTrue();
        await().atMost(TIMEOUT).until(() -> status(farm, 1).count(UpstreamVerdict.ACCEPTED) == 1);
    }

    private static Sv2ClientBuilder v2Miners(Otedama pool) {
        return Sv2Client.builder()
                .server(pool.sv2Address().orElseThrow())
                .anyAuthority()
                .user("alice.rig")
                .reconnect(ReconnectPolicy.OFF);
    }

    private static SubmitReply mine(Sv2Client miner, Sv2Job job) {
        byte[] extranonce2 = new byte[job.extranonceSize()];
        extranonce2[1] = 2;
        int nonce = IntStream.iterate(0, n -> n + 1)
                .filter(n -> job.target()
                        .isMetBy(Sha256d.of(
                                job.header(extranonce2, job.time(), n, 0x4000).toBytes())))
                .findFirst()
                .orElseThrow();
        return miner.submit(job, extranonce2, job.time(), nonce, 0x4000).join();
    }

    @Test
    void aPoolStartsOnItsBackupWhileItsNodeIsDownAndMovesToTheNodeLater() {
        Otedama hub = closeAfterTest(hub().start());
        RegtestServer node = closeAfterTest(RegtestServer.start(chain));
        node.dropCalls("getblockhash", 10_000);
        Otedama farm = closeAfterTest(withOwnNode(node, hub, 2).start());
        StratumClient miner = miner(farm, "cgminer/4");
        awaitJobFrom(farm, miner, 0);
        assertThat(status(farm, 1).state()).isEqualTo(SourceStatus.State.DOWN);

        node.clearFaults();
        assertThat(awaitJobFrom(farm, miner, 1).clean()).isFalse();
    }

    @Test
    @Tag(Tags.LONG)
    void ownNodeAlternatesWithAnUpstreamUntilTheNodeFails() {
        Otedama hub = closeAfterTest(hub().start());
        RegtestServer node = closeAfterTest(RegtestServer.start(chain));
        Otedama farm = closeAfterTest(withOwnNode(node, hub, 1).start());
        StratumClient miner = miner(farm, "cgminer/4");
        StratumJob onHub = awaitJobFrom(farm, miner, 0);
        StratumJob onOwn = awaitJobFrom(farm, miner, 1);
        assertThat(onOwn.clean()).isFalse();
        assertThat(solve(onOwn, false).submit(miner).accepted()).isTrue();
        mineAndExpectAt(farm, 0, hub, miner, onHub);

        node.close();
        await().atMost(Duration.ofMinutes(3)).until(() -> status(farm, 1).state() == SourceStatus.State.DOWN);
        assertThat(solve(awaitJobFrom(farm, miner, 0), false).submit(miner).accepted())
                .isTrue();
        assertThat(farm.health().ready()).isTrue();
        assertThat(disconnects).hasValue(0);
    }

    private static OtedamaBuilder behind(Otedama upstream) {
        return local().upstreamChain("bitcoin-regtest")
                .upstream("hub", u -> u.url(v1(upstream)).user("farm"));
    }

    private static OtedamaBuilder withOwnNode(RegtestServer node, Otedama hub, int priorityOfHub) {
        return local().node(node.url())
                .address(ADDRESS)
                .upstreamChain("bitcoin-regtest")
                .upstream("hub", u -> u.url(v1(hub)).user("farm").priority(priorityOfHub))
                .upstream("own", u -> {});
    }

    @Test
    void everyInvalidSettingIsReportedByKeyWithoutThePassword() {
        OtedamaBuilder builder = local().upstreamExtranonce(3)
                .upstream(
                        "a",
                        u -> u.url("stratum+tcp://farm:hunter2@127.0.0.1:1").user("farm"))
                .upstream("a", u -> u.url("127.0.0.1:1").user("farm").weight(0).expect("98%"))
                .upstream("own", u -> u.user("farm"));

        assertThatThrownBy(builder::build)
                .isInstanceOfSatisfying(
                        ConfigurationException.class,
                        e -> assertThat(e.problems())
                                .extracting(ConfigProblem::key)
                                .containsExactlyInAnyOrder(
                                        "upstreams[0].url",
                                        "upstreams[1].name",
                                        "upstreams[1].weight",
                                        "upstreams[1].expect",
                                        "upstreams[2].user",
                                        "upstreamExtranonce",
                                        "nodes",
                                        "address"))
                .hasMessageNotContaining("hunter2");
    }

    private static StratumJob awaitJob(StratumClient miner) {
        return await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2))
                .until(miner::currentJob, Objects::nonNull);
    }

    private static String get(Otedama pool, String path) {
        try (InputStream in =
                pool.dashboardUrl().orElseThrow().resolve("/" + path).toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private OtedamaBuilder hub() {
        return local().node(daemon.url()).address(ADDRESS);
    }

    private static OtedamaBuilder local() {
        return Otedama.builder().listen("127.0.0.1:0").noDashboard().difficulty(SHARE);
    }

    private static OtedamaBuilder withVardiff(Difficulty start) {
        return Otedama.builder().listen("127.0.0.1:0").noDashboard().set("difficulty.start", start.toString());
    }

    private static String v1(Otedama pool) {
        return "stratum+tcp://127.0.0.1:" + pool.stratumAddress().getPort();
    }

    private static String v2(Otedama pool) {
        return "127.0.0.1:" + pool.sv2Address().orElseThrow().getPort() + "/"
                + pool.sv2PublicKey().orElseThrow();
    }

    private StratumClient miner(Otedama pool, String userAgent) {
        return miner(pool, userAgent, "alice.rig");
    }

    private StratumClient miner(Otedama pool, String userAgent, String user) {
        StratumClient client = closeAfterTest(StratumClient.builder()
                .server(pool.stratumAddress())
                .user(user)
                .userAgent(userAgent)
                .versionRolling(StratumClientBuilder.BIP320_MASK)
                .listener(new ClientListener() {
                    @Override
                    public void onDisconnected(DisconnectReason reason, String detail) {
                        disconnects.incrementAndGet();
                    }
                })
                .build());
        client.start().join();
        return client;
    }

    private static SourceStatus status(Otedama pool, int source) {
        return pool.pool().sources().get(source);
    }

    /** Returns the miner's job once it comes from this source. */
    private static StratumJob awaitJobFrom(Otedama farm, StratumClient miner, int source) {
        return await().atMost(TIMEOUT.plus(TWO_TURNS)).until(miner::currentJob, job -> {
            Job newest = (Job) farm.snapshot().job();
            String from = newest.upstream() == null ? "own" : newest.upstream().source();
            return job != null
                    && job.id().equals(newest.id())
                    && from.equals(status(farm, source).name());
        });
    }

    private void mineAndExpectAt(Otedama farm, int source, Otedama hub, StratumClient miner, StratumJob job) {
        for (int rolled : new int[] {0, 0x2000, 0x1fffe000}) {
            assertThat(solve(job, false, job.time(), rolled).submit(miner).accepted())
                    .isTrue();
        }
        await().atMost(TIMEOUT).until(() -> status(farm, source).count(UpstreamVerdict.ACCEPTED) == 3);
        assertThat(hub.snapshot().creditedShares()).isEqualTo(3);
    }

    private SolvedShare solve(StratumJob job, boolean block) {
        return solve(job, block, job.time(), 0);
    }

    private SolvedShare solve(StratumJob job, boolean block, int time, int versionBits) {
        return SolvedShare.find(job, block, ++extranonce, time, versionBits);
    }

    private <T extends AutoCloseable> T closeAfterTest(T part) {
        resources.push(part);
        return part;
    }
}
