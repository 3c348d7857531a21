package io.otedama.upstream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.Sha256d;
import io.otedama.chain.ShareTarget;
import io.otedama.internal.ByteArrays;
import io.otedama.job.ExtranonceAllocator;
import io.otedama.job.ExtranonceLayout;
import io.otedama.job.Job;
import io.otedama.job.JobTable;
import io.otedama.job.Solution;
import io.otedama.job.UpstreamWork;
import io.otedama.security.detect.AlarmKind;
import io.otedama.session.MinerSession;
import io.otedama.session.SessionTerms;
import io.otedama.session.StaticVardiff;
import io.otedama.session.VardiffPolicy;
import io.otedama.session.WorkerTable;
import io.otedama.spi.ClientClass;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.JobVariant;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.MiningJob.Purpose;
import io.otedama.spi.UpstreamJob;
import io.otedama.spi.UpstreamPool;
import io.otedama.spi.UpstreamVerdict;
import io.otedama.testkit.VirtualClock;
import java.lang.management.ManagementFactory;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules for upstream pools, against scripted upstreams in virtual time. */
class SourceSwitchTest {

    private static final BigInteger TEN_PETAHASH = BigInteger.TEN.pow(16);

    private final VirtualClock clock = new VirtualClock(1_800_000_000);
    private final ScriptedUpstream a = new ScriptedUpstream(clock, 1);
    private final ScriptedUpstream b = new ScriptedUpstream(clock, 2);
    private final JobTable table = new JobTable(true);
    private final List<Job> jobs = new ArrayList<>();
    private final List<String> alarms = new ArrayList<>();
    private final List<Solution> blocks = new ArrayList<>();
    private boolean redifficulty;
    private BlockTemplate template;
    private boolean ownPaused = true;
    private WorkSources config;
    private SourceSwitch sources;

    private void start(WorkSources all) {
        config = all;
        Host host = new Host();
        SourceContext context = new SourceContext(
                Network.BITCOIN_REGTEST,
                new UpstreamPool.Request(all.extranonceBytes(), 0x1fffe000, 1),
                table,
                job -> {
                    table.add(job);
                    jobs.add(job);
                },
                host,
                () -> TEN_PETAHASH,
                Duration.ofSeconds(30),
                clock,
                host);
        sources = new SourceSwitch(all, context, () -> {});
        sources.start();
        a.sendNewWork(true);
        b.sendNewWork(true);
        sources.step();
    }

    private WorkSources primaryAndBackup() {
        return WorkSources.of(WorkSource.of("a", a), WorkSource.of("b", b).withPriority(2));
    }

    private WorkSources weighted(int first, int second) {
        return WorkSources.of(
                WorkSource.of("a", a).withWeight(first), WorkSource.of("b", b).withWeight(second));
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            clock.advance(Duration.ofSeconds(1));
            sources.step();
        }
    }

    private Job newest() {
        return table.newest();
    }

    private String mining() {
        return newest().upstream().source();
    }

    private SourceStatus first() {
        return sources.statuses().get(0);
    }

    private void forward(Job job, int shares) {
        for (int i = 0; i < shares; i++) {
            job.upstream().forward(new byte[config.layout().totalSize()], job.version(), 0, i, 0, 0);
        }
        sources.step();
    }

    private void dropAndReconnectFirst() {
        a.listener.onDisconnected("closed");
        sources.step();
        a.sendNewWork(true);
        sources.step();
    }

    @Test
    void weightsSplitTheTurnsWithoutCleanJobsOrRepeatedWork() {
        start(weighted(70, 30));
        int turnsOfFirst = 0;
        for (int turn = 0; turn < 200; turn++) {
            turnsOfFirst += mining().equals("a") ? 1 : 0;
            pass(30);
        }

        assertThat(turnsOfFirst).isEqualTo(140);
        assertThat(first().hashrateShare()).isCloseTo(0.7, within(0.02));
        assertThat(jobs.subList(1, jobs.size())).extracting(Job::purpose).containsOnly(Purpose.REFRESH);
        assertThat(jobs).extracting(SourceSwitchTest::prefix).doesNotHaveDuplicates();
    }

    private static String prefix(Job job) {
        return Hex.encode(job.variants().get(0).coinbasePrefix());
    }

    @Test
    void aShareAfterItsTurnReachesItsOwnUpstreamUntilTheJobExpires() {
        start(weighted(1, 1));
        Job ofFirst = newest();
        pass(30);
        assertThat(mining()).isEqualTo("b");
        forward(ofFirst, 1);
        assertThat(a.submitted).hasSize(1);
        assertThat(b.submitted).isEmpty();

        a.sendNewWork(false);
        pass(59);
        assertThat(table.isCurrent(ofFirst)).isTrue();
        pass(1);
        assertThat(table.isCurrent(ofFirst)).isFalse();
    }

    @Test
    void aCleanJobOrANewBlockKillsOnlyThatUpstreamsJobs() {
        start(weighted(1, 1));
        Job ofFirst = newest();
        pass(30);
        Job ofSecond = newest();

        a.sendNewWork(true);
        assertThat(table.isCurrent(ofFirst)).isFalse();
        assertThat(table.isCurrent(ofSecond)).isTrue();

        b.height++;
        b.sendNewWork(false);
        assertThat(table.isCurrent(ofSecond)).isFalse();
        sources.step();
        assertThat(newest().purpose()).isEqualTo(Purpose.NEW_BLOCK);
        assertThat(newest().height()).isEqualTo(101);
    }

    @Test
    void failbackWaitsAMinuteAndDoublesWithEachRelapseUpToHalfAnHour() {
        start(primaryAndBackup());
        for (int wait : new int[] {60, 120, 240, 480, 960, 1_800, 1_800}) {
            dropAndReconnectFirst();
            assertThat(mining()).isEqualTo("b");
            assertThat(newest().purpose()).isEqualTo(Purpose.NEW_BLOCK);
            assertThat(first().state()).isEqualTo(SourceStatus.State.RECOVERING);
            pass(wait - 1);
            assertThat(mining()).as("before %d s", wait).isEqualTo("b");
            pass(1);
            assertThat(mining()).as("after %d s", wait).isEqualTo("a");
            assertThat(newest().purpose()).isEqualTo(Purpose.REFRESH);
        }
        pass(1_800);
        dropAndReconnectFirst();
        pass(60);
        assertThat(mining()).isEqualTo("a");
    }

    @Test
    void anIdleDisconnectCausesNoWaitAndNoHealthProblemUnlessItLasts() {
        start(primaryAndBackup());
        b.listener.onDisconnected("idle");
        pass(119);
        assertThat(sources.health().status()).isEqualTo(ComponentHealth.Status.UP);
        pass(2);
        assertThat(sources.health().status()).isEqualTo(ComponentHealth.Status.DEGRADED);

        b.sendNewWork(true);
        sources.step();
        assertThat(sources.statuses().get(1).state()).isEqualTo(SourceStatus.State.STANDBY);
        assertThat(sources.health().status()).isEqualTo(ComponentHealth.Status.UP);
    }

    @Test
    void idleDisconnectsDoNotRestartTheWaitForFailback() {
        start(primaryAndBackup());
        dropAndReconnectFirst();
        pass(30);
        dropAndReconnectFirst();
        pass(30);
        assertThat(mining()).isEqualTo("a");
    }

    @Test
    void threeUnansweredSharesInARowCauseFailoverButBatchedAcknowledgementsDoNot() {
        start(primaryAndBackup());
        a.verdict = UpstreamVerdict.UNCONFIRMED;
        forward(newest(), 100);
        a.verdict = UpstreamVerdict.TIMED_OUT;
        forward(newest(), 2);
        a.verdict = UpstreamVerdict.ACCEPTED;
        forward(newest(), 1);
        a.verdict = UpstreamVerdict.TIMED_OUT;
        forward(newest(), 2);
        assertThat(mining()).isEqualTo("a");

        forward(newest(), 1);
        assertThat(mining()).isEqualTo("b");
        assertThat(first().problem()).isEqualTo(Fault.UNRESPONSIVE.cause());
        assertThat(a.reconnects).isOne();
    }

    @Test
    void tenRejectionsAmongFiftySharesCauseFailoverUnlessTheSharesWereOvertaken() {
        start(primaryAndBackup());
        Job overtaken = newest();
        a.sendNewWork(true);
        pass(1);
        a.verdict = UpstreamVerdict.STALE;
        forward(overtaken, 20);
        a.listener.onTarget(Difficulty.of(4_096).toTarget(1));
        a.verdict = UpstreamVerdict.LOW_DIFFICULTY;
        forward(newest(), 20);
        a.listener.onTarget(a.difficulty.toTarget(1));
        a.verdict = UpstreamVerdict.REJECTED;
        forward(newest(), 9);
        a.verdict = UpstreamVerdict.ACCEPTED;
        forward(newest(), 50);
        a.verdict = UpstreamVerdict.REJECTED;
        forward(newest(), 9);
        assertThat(mining()).isEqualTo("a");

        forward(newest(), 1);
        assertThat(mining()).isEqualTo("b");
        assertThat(first().problem()).isEqualTo(Fault.REJECTING.cause());
        assertThat(first().rejected()).isEqualTo(59);
    }

    @Test
    void withoutAHealthySourceAnyLiveJobIsUsedAndThenNone() {
        start(primaryAndBackup());
        b.listener.onDisconnected("closed");
        a.verdict = UpstreamVerdict.REJECTED;
        forward(newest(), 10);
        assertThat(first().state()).isEqualTo(SourceStatus.State.ACTIVE);

        a.listener.onDisconnected("closed");
        pass(10);
        assertThat(sources.health().status()).isEqualTo(ComponentHealth.Status.DOWN);
        assertThat(sources.hasWork(11)).isTrue();
        assertThat(sources.hasWork(10)).isFalse();

        a.sendNewWork(true);
        sources.step();
        assertThat(table.isCurrent(newest())).isTrue();
    }

    @Test
    void anUpstreamIsDownThirtySecondsAfterTheNodeHasASuccessorToItsBlock() {
        start(primaryAndBackup());
        sources.onNodeTip(ScriptedUpstream.block(100));
        sources.onNodeTip(ScriptedUpstream.block(101));
        b.height = 101;
        b.sendNewWork(true);
        pass(29);
        assertThat(mining()).isEqualTo("a");
        pass(1);
        assertThat(mining()).isEqualTo("b");
        assertThat(first().problem()).isEqualTo(Fault.STALE_TIP.cause());
    }

    @Test
    void aStalledNodeOnlyRaisesAnAlarm() {
        start(primaryAndBackup());
        sources.onNodeTip(ScriptedUpstream.block(99));
        pass(29);
        assertThat(alarms).isEmpty();
        pass(300);
        assertThat(mining()).isEqualTo("a");
        assertThat(first().problem()).isEmpty();
        assertThat(alarms).contains("UPSTREAM_UNKNOWN_BLOCK a");
    }

    @Test
    void aTurnWaitsUpToFiveSecondsForItsSourceToReachTheCurrentBlock() {
        start(weighted(1, 1));
        a.height++;
        a.sendNewWork(true);
        pass(34);
        assertThat(mining()).isEqualTo("a");
        pass(1);
        assertThat(mining()).isEqualTo("b");
    }

    @Test
    void theOwnNodesTakeTurnsAndTheirJobsExpireAMinuteAfterTheyFail() {
        template = BlockTemplate.builder()
                .height(100)
                .previousBlock(ScriptedUpstream.block(100))
                .bits(a.bits)
                .minTime(1_800_000_000)
                .curTime(1_800_000_000)
                .coinbaseValue(100)
                .build();
        start(WorkSources.of(WorkSource.of("a", a), WorkSource.of("b", b).withPriority(2), WorkSource.own()));
        pass(30);
        Job own = newest();
        assertThat(own.upstream()).isNull();
        assertThat(own.purpose()).isEqualTo(Purpose.REFRESH);

        template = null;
        pass(1);
        assertThat(mining()).isEqualTo("a");
        assertThat(ownPaused).isTrue();
        assertThat(newest().purpose()).isEqualTo(Purpose.REFRESH);
        pass(59);
        assertThat(table.isCurrent(own)).isTrue();
        pass(1);
        assertThat(table.isCurrent(own)).isFalse();
    }

    @Test
    void missedTurnsAreNotMadeUp() {
        start(weighted(1, 1));
        b.listener.onDisconnected("idle");
        pass(600);
        b.sendNewWork(true);
        List<String> turns = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            pass(30);
            turns.add(mining());
        }
        assertThat(turns).containsExactlyInAnyOrder("a", "b", "a", "b");
    }

    @ParameterizedTest
    @EnumSource(names = {"SMALL_EXTRANONCE", "NO_VERSION_ROLLING", "UNEXPECTED_COINBASE", "INVALID_JOB"})
    void anUnsuitableJobIsNeverUsedEvenAsALastResort(Fault fault) {
        CoinbaseExpectation expect = CoinbaseExpectation.parse(ScriptedUpstream.PAYEE_ADDRESS + ", 98%");
        a.paid = 98;
        start(WorkSources.of(
                WorkSource.of("a", a).withExpect(expect), WorkSource.of("b", b).withPriority(2)));
        assertThat(mining()).isEqualTo("a");
        switch (fault) {
            case SMALL_EXTRANONCE -> a.extranonceBytes = 6;
            case NO_VERSION_ROLLING -> a.versionMask = 0x00ffe000;
            case UNEXPECTED_COINBASE -> a.paid = 97;
            default -> a.bits = 0x03000001;
        }
        a.sendNewWork(false);
        b.listener.onDisconnected("closed");
        pass(1);

        assertThat(first().state()).isEqualTo(SourceStatus.State.DOWN);
        assertThat(first().problem()).isEqualTo(fault.cause());
        assertThat(sources.hasWork(0)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"8,7,2,4", "7,7,2,4", "6,6,1,4", "5,5,1,3", "4,4,1,2"})
    void aThousandJobsOnOneBlockFitEveryExtranonceSize(int granted, int configured, int first, int second) {
        a.extranonceBytes = granted;
        start(primaryAndBackup().withExtranonceBytes(configured));
        assertThat(config.layout()).isEqualTo(new ExtranonceLayout(first, second, 0, 0));
        for (int i = 0; i < 1_100; i++) {
            a.sendNewWork(false);
            pass(1);
        }
        forward(newest(), 1);

        assertThat(jobs).hasSize(1_101);
        assertThat(table.find(newest().number())).isSameAs(newest());
        assertThat(table.find(jobs.get(0).number())).isNull();
        assertThat(a.submitted.get(0)).hasSize(granted);
    }

    @Test
    void identicalWorkNeverRepeatsItsCounter() {
        a.extranonceBytes = 7;
        start(primaryAndBackup());
        while (mining().equals("a")) {
            a.difficulty = Difficulty.of(1 + jobs.size());
            a.listener.onJob(a.job(jobs.size() % 2 == 0));
            redifficulty = true;
            pass(1);
        }

        assertThat(jobs.subList(0, jobs.size() - 1))
                .hasSize(256)
                .extracting(SourceSwitchTest::prefix)
                .doesNotHaveDuplicates();
        assertThat(first().problem()).isEqualTo(Fault.NO_NEW_WORK.cause());
    }

    @Test
    void aReleasedExtranonceIsFreeFromTheNextJobForEverybody() {
        a.extranonceBytes = 4;
        start(primaryAndBackup().withExtranonceBytes(4));
        ExtranonceAllocator extranonces = new ExtranonceAllocator(config.layout());
        for (int reconnect = 1; reconnect <= 10_000; reconnect++) {
            long value = extranonces.allocate(table.extranonceEpoch());
            assertThat(value).isBetween(0L, 255L);
            extranonces.release(value, table.extranonceEpoch());
            if (reconnect % 200 == 0) {
                a.sendNewWork(false);
                pass(1);
            }
        }

        long epoch = table.extranonceEpoch();
        redifficulty = true;
        pass(1);
        assertThat(newest().purpose()).isEqualTo(Purpose.REDIFFICULTY);
        assertThat(table.extranonceEpoch()).isEqualTo(epoch);
    }

    @Test
    void aFloodOfCleanJobsDoesNotReachTheMiners() {
        start(primaryAndBackup());
        for (int i = 0; i < 1_000; i++) {
            a.sendNewWork(true);
            clock.advance(Duration.ofMillis(1));
            sources.step();
        }
        assertThat(jobs).hasSize(11);
    }

    @Test
    void aFloodOfAlternatelyValidAndInvalidJobsDoesNotReachTheMiners() {
        start(primaryAndBackup());
        b.listener.onDisconnected("closed");
        for (int i = 0; i < 1_000; i++) {
            a.extranonceBytes = i % 2 == 0 ? 1 : 8;
            a.sendNewWork(true);
            clock.advance(Duration.ofMillis(1));
            sources.step();
        }
        assertThat(jobs.size()).isLessThan(5);

        pass(1);
        assertThat(table.isCurrent(newest())).isTrue();
    }

    @Test
    void anOvertakenShareDoesNotEndForwardingOnANewerTarget() {
        start(primaryAndBackup());
        UpstreamWork overtaken = newest().upstream();
        a.sendNewWork(true);
        pass(1);
        a.listener.onTarget(Difficulty.of(512).toTarget(1));
        long proof = Threshold.of(Difficulty.of(600).toTarget(1)).high();

        a.verdict = UpstreamVerdict.STALE;
        overtaken.forward(new byte[6], 0, 0, 0, proof, 0);

        assertThat(newest().upstream().onShare("w", ShareTarget.of(Difficulty.ONE, 1), proof, 0))
                .isTrue();
    }

    @Test
    void theHashrateIsAnnouncedOnConnectingWhileIdleAndAtFailover() {
        start(primaryAndBackup());
        assertThat(b.hashrates).containsExactly(TEN_PETAHASH);
        pass(60);
        assertThat(b.hashrates).hasSize(2);
        dropAndReconnectFirst();
        assertThat(b.hashrates).hasSize(3);
    }

    @Test
    void creditIsCappedAtTheUpstreamsDifficultyAndAMinersFloorHolds() {
        start(primaryAndBackup());
        MinerSession asic = session("cgminer/4");
        MinerSession marketplace = session("NiceHash/1.0.0");

        assertThat(asic.currentTarget().difficulty()).isEqualTo(Difficulty.of(1_024));
        assertThat(marketplace.currentTarget().difficulty()).isEqualTo(Difficulty.of(524_288));
        assertThat(newest().credit(marketplace.currentTarget())).isEqualTo(asic.currentTarget());
        ShareTarget easy = ShareTarget.of(Difficulty.of(16), 1);
        assertThat(newest().credit(easy)).isEqualTo(easy);
    }

    private MinerSession session(String userAgent) {
        VardiffPolicy vardiff = new StaticVardiff(Difficulty.of(65_536));
        SessionTerms terms = new SessionTerms(
                        vardiff,
                        1,
                        Difficulty.ONE,
                        Difficulty.MAX,
                        0,
                        2,
                        4,
                        MinerAuthenticator.everybody(),
                        new WorkerTable(10),
                        clock,
                        () -> {})
                .on("sha256d");
        MinerSession session = new MinerSession(null, 0, terms);
        session.identify(userAgent);
        session.assign(newest());
        return session;
    }

    @Test
    void aShareIsForwardedOnANewerEasierTargetUntilTheUpstreamRejectsOne() {
        start(primaryAndBackup());
        UpstreamWork work = newest().upstream();
        ShareTarget miner = ShareTarget.of(Difficulty.ONE, 1);
        long proof = Threshold.of(Difficulty.of(600).toTarget(1)).high();
        assertThat(work.onShare("w", miner, proof, 0)).isFalse();

        a.listener.onTarget(Difficulty.of(512).toTarget(1));
        assertThat(work.onShare("w", miner, proof, 0)).isTrue();

        a.verdict = UpstreamVerdict.LOW_DIFFICULTY;
        work.forward(new byte[6], 0, 0, 0, proof, 0);
        assertThat(work.onShare("w", miner, proof, 0)).isFalse();
    }

    @Test
    void withholdingForwardableSharesRaisesAlarmsAndHonestMiningDoesNot() {
        start(primaryAndBackup());
        UpstreamWork work = newest().upstream();
        ShareTarget miner = ShareTarget.of(Difficulty.of(64), 1);
        long limit = Threshold.of(miner.target()).high();
        Random random = new Random(57);
        for (int i = 0; i < 200_000; i++) {
            if (work.onShare("honest", miner, random.nextLong(limit), 0)) {
                work.forward(new byte[6], 0, 0, 0, 0, 0);
            }
        }
        assertThat(alarms).isEmpty();

        for (int i = 0; i < 400; i++) {
            work.onShare("cheat", miner, limit, 0);
        }
        assertThat(alarms).containsExactly("UPSTREAM_WITHHOLDING cheat");
        for (int i = 0; i < 40_000; i++) {
            work.onShare("cheat", miner, limit, 0);
        }
        assertThat(alarms).contains("UPSTREAM_SHORTFALL a");
    }

    @Test
    void aShareThatIsNotForwardedAllocatesNothing() {
        start(primaryAndBackup());
        Job job = newest();
        ShareTarget miner = ShareTarget.of(Difficulty.of("0.000001"), 1);
        com.sun.management.ThreadMXBean threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        job.upstream().onShare("w", miner, -1, 0);
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < 100_000; i++) {
            job.upstream().onShare("w", job.credit(miner), table.isCurrent(job) ? -1 : 0, job.maxTime(i));
        }
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(100_000);
    }

    @Test
    void aBlockIsForwardedOnceEvenIfStale() {
        start(primaryAndBackup());
        Job job = newest();
        a.sendNewWork(true);
        JobVariant variant = job.variants().get(0);
        byte[] header = new BlockHeader(job.version(), job.previousBlock(), Hash256.ZERO, 0, job.bits(), 0).toBytes();
        byte[] coinbase =
                ByteArrays.concat(variant.coinbasePrefix(), Hex.decode("010203040506"), variant.coinbaseSuffix());
        Solution solution = new Solution(job, variant, Sha256d.of(header), header, coinbase, 1);

        job.solutions().onSolution(solution);
        job.solutions().onSolution(solution);

        assertThat(a.submitted).containsExactly(Hex.decode("0000010203040506"));
        assertThat(blocks).containsExactly(solution);
    }

    @Test
    void mutatedCoinbasesNeverBreakTheSwitch() {
        long seed = System.nanoTime();
        System.out.println("seed " + seed);
        Random random = new Random(seed);
        start(primaryAndBackup());
        for (int i = 0; i < 3_000; i++) {
            UpstreamJob job = a.job(random.nextBoolean());
            for (int flips = 1 + random.nextInt(4); flips > 0; flips--) {
                byte[] part = random.nextBoolean() ? job.coinbasePrefix() : job.coinbaseSuffix();
                part[random.nextInt(part.length)] =
                        (byte) (random.nextBoolean() ? random.nextInt() : -random.nextInt(4));
            }
            a.listener.onJob(job);
            pass(1);
            assertThat(newest().coinbaseValue()).isNotNegative();
            assertThat(newest().height()).isNotNegative();
        }
        assertThat(mining()).isEqualTo("a");
    }

    /** The rest of the pool. */
    private final class Host implements OwnJobs, SourceObserver {
        private long number;

        @Override
        public BlockTemplate template() {
            return template;
        }

        @Override
        public void resume(Purpose purpose) {
            ownPaused = false;
            table.add(Job.builder()
                    .template(template)
                    .number(++number)
                    .purpose(purpose)
                    .variants(List.of(new JobVariant(ClientClass.STANDARD, "", 0, new byte[0], new byte[0])))
                    .solutions(solution -> {})
                    .build());
        }

        @Override
        public void pause() {
            ownPaused = true;
        }

        @Override
        public boolean takeRedifficultyRequest() {
            boolean asked = redifficulty;
            redifficulty = false;
            return asked;
        }

        @Override
        public long takeJobNumber() {
            return ++number;
        }

        @Override
        public void onFailover(String source) {}

        @Override
        public void onBlock(String source, Solution solution) {
            blocks.add(solution);
        }

        @Override
        public void onVerdict(UpstreamVerdict verdict) {}

        @Override
        public void onAlarm(AlarmKind kind, String subject, String detail) {
            alarms.add(kind + " " + subject);
        }
    }
}
