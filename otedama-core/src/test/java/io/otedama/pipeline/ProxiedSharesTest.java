package io.otedama.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Difficulty;
import io.otedama.job.Job;
import io.otedama.job.UpstreamWork;
import io.otedama.pow.ProofOfWorks;
import io.otedama.security.detect.AttackDetectors;
import io.otedama.security.detect.DetectionConfig;
import io.otedama.session.ProxiedWorkers;
import io.otedama.session.StaticVardiff;
import io.otedama.session.Worker;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.MergedName;
import io.otedama.spi.Owner;
import io.otedama.spi.PoolControl.Alarm;
import io.otedama.testkit.Tags;
import io.otedama.testkit.VirtualClock;
import io.otedama.watch.WatchedWorkers;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shares that name a worker behind a proxy, from the lane to the ledger. */
class ProxiedSharesTest {
    private static final String LOGIN = "alice.proxy";

    private final VirtualClock clock = new VirtualClock(System.currentTimeMillis() / 1000);
    private PipelineRig rig;
    private Job job;

    private PipelineRig.Miner start(String algorithm, String login) {
        rig = new PipelineRig(
                        PipelineRig.config().withRingSize(1 << 14),
                        ProofOfWorks.byName(algorithm),
                        new InMemoryJournal(256),
                        clock,
                        new StaticVardiff(Difficulty.MIN),
                        Difficulty.MIN,
                        Difficulty.MAX)
                .started();
        job = rig.issue(1);
        return connect(login);
    }

    @AfterEach
    void stop() {
        rig.close();
        assertThat(rig.fatal).isEmpty();
    }

    @Test
    @Tag(Tags.SLOW)
    void aFloodOfNamesStaysWithinTheLimitAndLosesNoCredit() {
        PipelineRig.Miner proxy = start("sha256d", LOGIN);
        int names = 10 * ProxiedWorkers.MAX_NAMES;
        submitNames(proxy, names, Duration.ofMillis(5));

        assertThat(rig.workers.list())
                .hasSize(1 + ProxiedWorkers.MAX_NAMES)
                .allMatch(worker -> worker.account().equals("alice"));
        assertThat(rig.pipeline.query(ledger -> ledger.credits().totalShares()).join())
                .isEqualTo(names);
        await().until(() -> rig.workers.find(LOGIN).statistics().acceptedShares() == names - ProxiedWorkers.MAX_NAMES);
    }

    @Test
    void onlyNamesThatThePoolDoesNotKnowHaveARateLimit() {
        PipelineRig.Miner proxy = start("sha256d", LOGIN);
        submitNames(proxy, 2_000, Duration.ZERO);
        assertThat(rig.workers.size()).isEqualTo(1 + ProxiedWorkers.NEW_NAME_BURST);

        proxy.loop.lane.disconnect(proxy.session);
        await().until(() -> rig.workers.list().stream().noneMatch(Worker::isInUse));
        submitNames(connect(LOGIN), 2_000, Duration.ZERO);
        assertThat(rig.workers.list()).hasSize(1 + 2_000).allMatch(Worker::isInUse);
    }

    @Test
    void namesLeaveHalfOfThePoolsTableToLogins() {
        submitNames(start("sha256d", LOGIN), ProxiedWorkers.MAX_NAMES, Duration.ofMillis(20));
        submitNames(connect("bob.proxy"), ProxiedWorkers.MAX_NAMES, Duration.ofMillis(20));

        assertThat(rig.workers.size()).isEqualTo(PipelineRig.MAX_WORKERS / 2);
        assertThat(connect("carol.rig").session.isAuthorized()).isTrue();
    }

    @Test
    void oneAccountLeavesRoomForOtherFarmsWhileItsNamesAreInUse() {
        PipelineRig.Miner first = start("sha256d", LOGIN);
        submitNames(first, ProxiedWorkers.MAX_NAMES, Duration.ofMillis(20));
        PipelineRig.Miner second = connect(LOGIN);

        assertThat(submit(second, "another", 1).name()).isEqualTo(LOGIN);
        assertThat(submit(second, "rig7", 2).name()).isEqualTo("alice.rig7");
        assertThat(submit(connect("bob.proxy"), "another", 1).name()).isEqualTo("bob.another");

        first.loop.lane.disconnect(first.session);
        assertThat(submit(second, "another", 3).name()).isEqualTo("alice.another");
    }

    @Test
    void aFarmThatReconnectsWithLateSharesRaisesNoAlarm() {
        int farm = 200;
        PipelineRig.Miner first = start("sha256d", LOGIN);
        submitNames(first, farm, Duration.ZERO);
        first.loop.lane.disconnect(first.session);
        await().until(() -> rig.workers.list().stream().noneMatch(Worker::isInUse));
        PipelineRig.Miner second = connect(LOGIN);
        AttackDetectors detectors = new AttackDetectors(DetectionConfig.DEFAULT);
        WatchedWorkers watched = new WatchedWorkers(rig.workers);
        List<Alarm> alarms = new ArrayList<>();
        detectors.sample(clock.epochMillis(), watched.samples(clock.epochMillis()), alarms::add);

        second.session.assign(rig.issue(2));
        IntStream.range(0, farm).forEach(i -> submit(second, "rig" + i, i));
        second.awaitAll();
        detectors.sample(clock.epochMillis(), watched.samples(clock.epochMillis()), alarms::add);

        assertThat(second.count(ShareVerdict.STALE)).isEqualTo(farm);
        assertThat(alarms).isEmpty();
        assertThat(rig.workers.find("alice.rig7").statistics().rejectedShares()).isOne();
    }

    @Test
    void sessionsThatRepeatTheSameNamesShareOneLimit() {
        start("sha256d", LOGIN);
        for (int i = 0; i < 3; i++) {
            submitNames(connect(LOGIN), ProxiedWorkers.MAX_NAMES, Duration.ofMillis(20));
        }
        await().until(() -> rig.workers.find(LOGIN).statistics().acceptedShares()
                == 3 * ProxiedWorkers.MAX_NAMES - PipelineRig.MAX_WORKERS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sha256d", "scrypt"})
    void rejectedSharesLeaveNoName(String algorithm) {
        PipelineRig.Miner proxy = start(algorithm, LOGIN);
        proxy.submitAndUnpark(job, 1); // Its verdict is still due when the first name arrives.
        submit(proxy, "copy", 1);
        submit(proxy, "rig", 2);
        submit(proxy, "", 3);
        proxy.next.hasVersionBits = true;
        proxy.next.versionBits = 1;
        submit(proxy, "invalid", 4);
        proxy.awaitAll();

        assertThat(IntStream.range(0, proxy.tokens).mapToObj(proxy::verdict))
                .containsExactly(
                        ShareVerdict.ACCEPTED,
                        ShareVerdict.DUPLICATE,
                        ShareVerdict.ACCEPTED,
                        ShareVerdict.BAD_WORKER_NAME,
                        ShareVerdict.BAD_VERSION_BITS);
        await().untilAsserted(() ->
                assertThat(rig.workers.list()).map(Worker::name).containsExactlyInAnyOrder(LOGIN, "alice.rig"));
    }

    @ParameterizedTest
    @CsvSource({
        "bob, bob",
        "1111111111111111111114oLvT2, 1111111111111111111114oLvT2",
        "DOGE=thief, DOGE%3Dthief",
        "a.NMC=N111111111111111111111111, a.NMC%3DN111111111111111111111111",
        "rig.password=secret, rig.password%3D***"
    })
    void everyCoinStaysWithTheLogin(String name, String encoded) {
        String address = "D".repeat(34);
        Worker worker = submit(start("sha256d", LOGIN + ".DOGE=" + address), name, 1);

        assertThat(worker.displayName()).isEqualTo("alice." + encoded);
        assertThat(worker.account()).isEqualTo("alice");
        assertThat(MergedName.account(worker.name(), "DOGE")).isEqualTo(address);
        assertThat(MergedName.account(worker.name(), "NMC")).isEmpty();
    }

    @Test
    void aNameThatIsTooLongOrAnotherAccountsFallsBackToTheLogin() {
        String login = "a".repeat(Worker.MAX_NAME_CHARS - 4);
        PipelineRig.Miner proxy = start("sha256d", login);
        rig.workers.acquire(login + ".bob", Owner.of("bob"));

        assertThat(submit(proxy, "rig", 1).name()).isEqualTo(login + ".rig");
        assertThat(submit(proxy, "rig1", 2).name()).isEqualTo(login);
        assertThat(submit(proxy, "bob", 3).name()).isEqualTo(login);
    }

    /** Otherwise changing names would hide withheld shares, and the alarm would name a worker that cannot be banned. */
    @Test
    void upstreamsAuditTheLogin() {
        PipelineRig.Miner proxy = start("sha256d", LOGIN);
        List<Object> audited = new CopyOnWriteArrayList<>();
        InvocationHandler upstream = (self, method, arguments) -> switch (method.getName()) {
            case "onShare" -> audited.add(arguments[0]);
            case "credit" -> arguments[0];
            case "isLive" -> true;
            case "maxTime" -> Long.MAX_VALUE;
            case "earningsSlot" -> 0;
            default -> null;
        };
        job = Job.builder()
                .number(job.number() + 1)
                .header(job.version(), job.previousBlock(), job.bits(), job.height())
                .variants(job.variants())
                .solutions(solution -> {})
                .upstream((UpstreamWork) Proxy.newProxyInstance(
                        UpstreamWork.class.getClassLoader(), new Class<?>[] {UpstreamWork.class}, upstream))
                .build();
        rig.jobs.add(job);
        proxy.session.assign(job);
        submitNames(proxy, 2, Duration.ZERO);

        assertThat(audited).containsExactly(LOGIN, LOGIN);
    }

    private PipelineRig.Miner connect(String login) {
        PipelineRig.Miner proxy = rig.loop().miner(login);
        proxy.session.assign(job);
        return proxy;
    }

    private Worker submit(PipelineRig.Miner proxy, String name, long extranonce) {
        proxy.next.proxiedName = ByteBuffer.wrap(name.getBytes(StandardCharsets.UTF_8));
        proxy.submitAndUnpark(job, extranonce);
        return proxy.next.worker;
    }

    private void submitNames(PipelineRig.Miner proxy, int count, Duration gap) {
        for (int i = 0; i < count; i++) {
            clock.advance(gap);
            submit(proxy, "rig" + i, i);
            if (i % 10_000 == 0) {
                proxy.awaitAll();
            }
        }
        proxy.awaitAll();
        assertThat(proxy.count(ShareVerdict.ACCEPTED)).isEqualTo(count);
    }
}
