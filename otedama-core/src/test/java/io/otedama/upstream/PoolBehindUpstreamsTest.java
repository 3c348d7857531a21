package io.otedama.upstream;

import static io.otedama.testkit.Issues.raised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.WriteOff;
import io.otedama.account.Account;
import io.otedama.account.AccountPolicy;
import io.otedama.account.Logins;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.health.HealthCode;
import io.otedama.job.FollowerConfig;
import io.otedama.job.Job;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payout.PayoutTerms;
import io.otedama.pow.ProofOfWorks;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.security.detect.AlarmKind;
import io.otedama.session.MinerSession;
import io.otedama.session.ShareSubmission;
import io.otedama.share.DuplicateFilter;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.spi.MiningJob.Purpose;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FakeWallet;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.Tags;
import io.otedama.testkit.VirtualClock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a whole pool in virtual time, from the miner's share to the scripted upstream that receives it. */
class PoolBehindUpstreamsTest {

    /** One hash in 16 is a share. */
    private static final Difficulty SHARE = Difficulty.powerOfTwoFor(Target.ofCompact(0x200fffff), 1);

    /** A miner's minimum, 32 times the upstreams' difficulty. */
    private static final Difficulty FLOOR = Difficulty.powerOfTwoFor(Target.ofCompact(0x2000ffff), 1);

    private static final Duration TURN = Duration.ofNanos(SourceRotation.TURN_NS);
    private static final String MINER = FakeAddresses.of(1);
    private static final LocalDate FIRST_DAY = LocalDate.parse("2023-11-14");

    private final VirtualClock clock = new VirtualClock(1_700_000_100);
    private final FakeNode node = new FakeNode(FakeNode.HARD_BITS);
    private final FakeFrontEnd frontEnd = new FakeFrontEnd();
    private final ScriptedUpstream a = upstream(1);
    private final ScriptedUpstream b = upstream(2);

    /**
     * A backup that is never used. Its jobs wake the job thread, which otherwise checks the clock only occasionally.
     */
    private final ScriptedUpstream idle = upstream(99);

    private final PoolBuilder builder =
            PlainPool.builder(node, frontEnd).fixedDifficulty(SHARE).clock(clock);
    private Pool pool;
    private FakeMiner miner;
    private long extranonce2;

    private ScriptedUpstream upstream(int id) {
        ScriptedUpstream upstream = new ScriptedUpstream(clock, id);
        upstream.difficulty = SHARE;
        return upstream;
    }

    private void start(WorkSource... sources) {
        List<WorkSource> all = new ArrayList<>(List.of(sources));
        all.add(WorkSource.of("idle", idle).withPriority(9));
        start(new WorkSources(all, WorkSources.DEFAULT_EXTRANONCE_BYTES));
    }

    private void start(WorkSources sources) {
        node.noInitialTemplate = true; // Withhold the node's template so that the first source gets the first turn.
        pool = builder.upstreams(sources).build();
        pool.start();
        node.push(node.template(100, ScriptedUpstream.block(100)), false);
        awaitThat(() ->
                pool.sources().stream().allMatch(source -> source.problem().isEmpty()));
        miner = new FakeMiner(frontEnd, MINER, "x");
    }

    @AfterEach
    void close() {
        pool.close();
    }

    @Test
    @Tag(Tags.SLOW)
    void splitsOneMinerSeventyToThirtyAndRoutesLateSharesToRightUpstream() throws InterruptedException {
        start(WorkSource.of("a", a).withWeight(70), WorkSource.of("b", b).withWeight(30));
        int turnsOfFirst = 0;
        for (int turn = 0; turn < 200; turn++) {
            Job job = newestJob();
            extranonce2 = 0; // Like an ASIC does on every job.
            ShareSubmission late = solveShare(job);
            turnsOfFirst += sourceOf(job).equals("a") ? 1 : 0;

            assertThat(nextTurn().purpose()).isEqualTo(Purpose.REFRESH);
            assertThat(miner.submit(late)).isEqualTo(ShareVerdict.ACCEPTED);
            assertThat(a.submitted).hasSize(turnsOfFirst);
            assertThat(b.submitted).hasSize(turn + 1 - turnsOfFirst);
        }

        assertThat(turnsOfFirst).isCloseTo(140, within(4));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", WorkSource.OWN})
    void blocksOfAnotherSourceNeitherExpireJobNorAllowReplay(String source) throws InterruptedException {
        if (source.equals(WorkSource.OWN)) {
            // Refresh less often than turns change, so that the two do not race.
            builder.follower(new FollowerConfig(TURN.plusSeconds(20)));
            start(WorkSource.own(), WorkSource.of("b", b));
        } else {
            start(WorkSource.of("a", a), WorkSource.of("b", b));
        }
        Job job = advanceToTurnOf(source);
        ShareSubmission first = solveShare(job);
        ShareSubmission late = solveShare(job);
        assertThat(miner.submit(first)).isEqualTo(ShareVerdict.ACCEPTED);

        advanceToTurnOf("b");
        for (int height = 90; height < 100; height++) {
            moveTo(b, height);
        }
        assertThat(miner.submit(late)).isEqualTo(ShareVerdict.ACCEPTED);
        assertThat(miner.submit(first)).isEqualTo(ShareVerdict.DUPLICATE);

        assertThat(advanceToTurnOf(source).previousBlock()).isEqualTo(job.previousBlock());
        assertThat(miner.submit(first)).isEqualTo(ShareVerdict.DUPLICATE);
        assertThat(miner.submit(late)).isEqualTo(ShareVerdict.DUPLICATE);
        assertThat(a.submitted).hasSize(source.equals("a") ? 2 : 0);
    }

    @Test
    void replayIsStaleWhenTipsExceedDuplicateFilterCapacity() throws InterruptedException {
        List<ScriptedUpstream> upstreams = IntStream.rangeClosed(0, DuplicateFilter.BLOCKS_KEPT)
                .mapToObj(this::upstream)
                .toList();
        start(IntStream.range(0, upstreams.size())
                .mapToObj(i -> WorkSource.of("u" + i, upstreams.get(i)))
                .toArray(WorkSource[]::new));
        ShareSubmission first = solveShare(newestJob());
        assertThat(miner.submit(first)).isEqualTo(ShareVerdict.ACCEPTED);
        for (int i = 1; i < upstreams.size(); i++) {
            advanceToTurnOf("u" + i);
            moveTo(upstreams.get(i), 90 + i);
        }

        Job again = advanceToTurnOf("u0");

        assertThat(miner.submit(first)).isEqualTo(ShareVerdict.STALE);
        assertThat(miner.submit(solveShare(again))).isEqualTo(ShareVerdict.ACCEPTED);
        assertThat(upstreams.get(0).submitted).hasSize(2);
    }

    @Test
    void aCoinbaseThatTheMinersFirmwareCannotTakeMovesItToTheBackup() throws InterruptedException {
        start(WorkSource.of("a", a), WorkSource.of("b", b).withPriority(2));
        miner.session.identify("Antminer S21 Pro/1");
        assertThat(miner.session.refusalOf(newestJob())).isNull();
        assertThat(miner.submit(solveShare(newestJob()))).isEqualTo(ShareVerdict.ACCEPTED);

        a.coinbasePadding = 900;
        moveTo(a, a.height);

        assertThat(sourceOf(newestJob())).isEqualTo("b");
        assertThat(miner.session.refusalOf(newestJob())).isNull();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyACustomersNewMinerMovesAWorkingFarmWithoutAShare(boolean isCustomer) throws InterruptedException {
        builder.accounts(AccountPolicy.defaults().withLogins(Logins.BOTH));
        a.coinbasePadding = 900;
        start(WorkSource.of("a", a), WorkSource.of("b", b).withPriority(2));
        pool.accounts().put(Account.named("acme")).join();
        assertThat(miner.submit(solveShare(newestJob()))).isEqualTo(ShareVerdict.ACCEPTED);

        FakeMiner newcomer = new FakeMiner(frontEnd, isCustomer ? "acme.rig1" : FakeAddresses.of(2), "x");
        newcomer.session.identify("Antminer S21 Pro/1");
        assertThat(newcomer.session.refusalOf(newestJob())).isNotNull();

        if (isCustomer) {
            awaitThat(() -> sourceOf(newestJob()).equals("b"));
        } else {
            moveTo(a, a.height);
        }
        assertThat(newcomer.session.refusalOf(newestJob()) == null).isEqualTo(isCustomer);
    }

    @Test
    void stalledNodeRaisesAlarmWithoutTakingUpstreamDown() throws InterruptedException {
        start(WorkSource.of("a", a));
        for (int height = 101; height < 110; height++) {
            moveTo(a, height);
            idle.height = height;
            assertThat(sourceOf(nextTurn())).isEqualTo("a");
        }

        assertThat(miner.submit(solveShare(newestJob()))).isEqualTo(ShareVerdict.ACCEPTED);
        assertThat(pool.sources().get(0).problem()).isEmpty();
        awaitAlarm(AlarmKind.UPSTREAM_UNKNOWN_BLOCK);
    }

    @Test
    void minerWithFloorAboveUpstreamIsCreditedAtUpstreamDifficulty() throws InterruptedException {
        start(WorkSource.of("a", a));
        miner = new FakeMiner(frontEnd, MINER, "md=" + FLOOR);

        assertThat(miner.submit(solveShare(newestJob()))).isEqualTo(ShareVerdict.ACCEPTED);

        assertThat(miner.session.currentTarget().difficulty()).isEqualTo(FLOOR);
        assertThat(a.submitted).hasSize(1);
        awaitThat(() -> pool.snapshot().creditedShares() == 1);
        assertThat(pool.snapshot().creditedWork())
                .isEqualTo(ShareTarget.of(SHARE, 1).work());
    }

    @Test
    void requestsStartDifficultyFromUpstreamBeforeFirstShare() {
        start(WorkSource.of("a", a));

        assertThat(a.hashrates).isNotEmpty();
        assertThat(requestedWork()).isBetween(workOf(SHARE), 2 * workOf(SHARE));
    }

    @Test
    void requestsMinerMinimumFromUpstreamAfterItsFirstShare() throws InterruptedException {
        start(WorkSource.of("a", a));
        miner = new FakeMiner(frontEnd, MINER, "md=" + FLOOR);
        ShareSubmission first = solveShare(newestJob());
        nextTurn();
        assertThat(a.hashrates).as("for a minimum that is only claimed").allMatch(rate -> rate.longValue() < 10);

        assertThat(miner.submit(first)).isEqualTo(ShareVerdict.ACCEPTED);
        nextTurn();
        assertThat(requestedWork()).isGreaterThanOrEqualTo(workOf(FLOOR));

        frontEnd.lane().disconnect(miner.session);
        for (int turn = 0; turn < 10; turn++) {
            nextTurn();
        }
        assertThat(requestedWork()).as("after the miner has left").isLessThan(workOf(FLOOR) / 4);
    }

    @Test
    void announcedHashrateIncludesUncreditedWork() throws InterruptedException {
        start(WorkSource.of("a", a));
        miner = new FakeMiner(frontEnd, MINER, "md=" + FLOOR);
        for (int turn = 0; turn < 4; turn++) {
            for (int i = 0; i < 60; i++) {
                assertThat(miner.submit(solveShare(newestJob()))).isEqualTo(ShareVerdict.ACCEPTED);
            }
            nextTurn();
        }

        long tenSharesInFiveSeconds = 10 * workOf(FLOOR);
        assertThat(requestedWork()).isBetween(tenSharesInFiveSeconds / 2, 2 * tenSharesInFiveSeconds);
    }

    @Test
    void healthIsDegradedWhileCreditIsCapped() throws InterruptedException {
        start(WorkSource.of("a", a));
        assertThat(miner.submit(solveShare(newestJob()))).isEqualTo(ShareVerdict.ACCEPTED);
        nextTurn();
        assertThat(component("upstreams").status()).isEqualTo(Status.UP);

        miner = new FakeMiner(frontEnd, MINER, "md=" + FLOOR);
        assertThat(miner.submit(solveShare(newestJob()))).isEqualTo(ShareVerdict.ACCEPTED);
        nextTurn();
        assertThat(component("upstreams").status()).isEqualTo(Status.DEGRADED);
        assertThat(component("upstreams").cause()).contains("minimum");
        assertThat(component("upstreams").detail()).contains(MINER, "3%");
        assertThat(pool.health().ready()).isTrue();
        nextTurn();
        awaitAlarm(AlarmKind.valueOf("UPSTREAM_CREDIT_CAPPED"));

        a.difficulty = FLOOR;
        moveTo(a, a.height);
        assertThat(component("upstreams").status()).isEqualTo(Status.UP);
    }

    @Test
    void ppsReserveDoesNotApplyToPoolWithoutOwnJobs() throws InterruptedException {
        builder.payout(PayoutTerms.parse("pps")).payments(new FakeWallet(), PaymentPolicy.defaults());
        start(WorkSources.of(WorkSource.of("a", a).withEarningsAccount(FakeAddresses.of(2))));

        assertThat(miner.submit(solveShare(newestJob()))).isEqualTo(ShareVerdict.ACCEPTED);
        assertThat(pool.health().ready()).isTrue();
        assertThat(pool.health().components())
                .extracting(ComponentHealth::component)
                .doesNotContain("reserve");
    }

    @Test
    void poolWithExhaustedReserveFailsOverToBackup() throws InterruptedException {
        builder.payout(PayoutTerms.parse("pps")).payments(new FakeWallet(), PaymentPolicy.defaults());
        pool = builder.upstreams(WorkSources.of(
                        WorkSource.own(),
                        WorkSource.of("a", a).withPriority(2).withEarningsAccount(FakeAddresses.of(2))))
                .build();
        node.noInitialTemplate = true;
        pool.start();
        node.push(node.template(100, ScriptedUpstream.block(100)), false);
        awaitThat(() -> pool.sources().get(0).problem().contains("reserve"));
        awaitThat(() -> sourceOf(newestJob()).equals("a"));
        miner = new FakeMiner(frontEnd, MINER, "x");

        assertThat(miner.submit(solveShare(newestJob()))).isEqualTo(ShareVerdict.ACCEPTED);
        assertThat(component("reserve").status()).isEqualTo(Status.DEGRADED);
        assertThat(pool.health().ready()).isTrue();
    }

    @Test
    void withholdingForwardableSharesRaisesAlarm() throws InterruptedException {
        a.difficulty = Difficulty.powerOfTwoFor(Target.ofCompact(0x2003ffff), 1);
        start(WorkSource.of("a", a));
        Job job = newestJob();
        miner.session.assign(job);
        for (int i = 0; i < 200; i++) {
            ShareSubmission tooEasy = miner.solve(job, i, SHARE.toTarget(1), a.difficulty.toTarget(1));
            assertThat(miner.submit(tooEasy)).isEqualTo(ShareVerdict.ACCEPTED);
        }

        assertThat(a.submitted).isEmpty();
        awaitAlarm(AlarmKind.UPSTREAM_WITHHOLDING);
    }

    @Test
    void oneByteExtranonceSurvivesTenThousandReconnectsWithoutCollision() throws InterruptedException {
        a.extranonceBytes = 4;
        start(WorkSources.of(WorkSource.of("a", a)).withExtranonceBytes(4));
        for (int reconnect = 1; reconnect <= 10_000; reconnect++) {
            MinerSession visitor = frontEnd.lane().connect(miner);
            assertThat(visitor.extranonce1()).isBetween(0L, 255L).isNotEqualTo(miner.session.extranonce1());
            frontEnd.lane().disconnect(visitor);
            if (reconnect % 250 == 0) {
                moveTo(a, a.height);
            }
        }

        assertThat(miner.submit(solveShare(newestJob()))).isEqualTo(ShareVerdict.ACCEPTED);
        assertThat(a.submitted.get(0)).hasSize(4);
    }

    @Test
    void minersMayNotAlterTheCoinbaseAndRollOnlyTheFixedMask() {
        start(WorkSource.of("a", a), WorkSource.own());

        assertThat(frontEnd.ingress().customJobs()).isNull();
        assertThat(frontEnd.ingress().allowsWideExtranonces()).isFalse();
        assertThat(WorkSources.versionMask(new Sha256dProofOfWork())).isEqualTo(0x1fffe000);
        assertThat(WorkSources.versionMask(ProofOfWorks.of(Network.LITECOIN))).isZero();
    }

    @Test
    void dailyPayingUpstreamRaisesAlarmAfterThreeUnpaidDays() throws InterruptedException {
        builder.payout(PayoutTerms.parse("pplns"))
                .payments(new FakeWallet(), PaymentPolicy.defaults().withThreshold(1));
        start(WorkSources.of(WorkSource.of("a", a).withEarningsAccount(FakeAddresses.of(2))));
        moveTo(a, a.height); // This job's record carries the node's template.
        assertThat(miner.submit(solveShare(newestJob()))).isEqualTo(ShareVerdict.ACCEPTED);

        clock.advance(Duration.ofDays(4));

        awaitAlarm(AlarmKind.EARNINGS_OVERDUE);
        raised(HealthCode.EARNINGS_OVERDUE, this::earningsLater).endsAfter(() -> writeOffFirstDay("never paid"));
    }

    @Test
    void workBelowTheMinimumPayoutIsNamedButNotOverdue() throws InterruptedException {
        builder.payout(PayoutTerms.parse("pplns"))
                .payments(new FakeWallet(), PaymentPolicy.defaults().withThreshold(1_000_000_000_000L));
        start(WorkSources.of(WorkSource.of("a", a).withEarningsAccount(FakeAddresses.of(2))));
        moveTo(a, a.height);
        assertThat(miner.submit(solveShare(newestJob()))).isEqualTo(ShareVerdict.ACCEPTED);

        clock.advance(Duration.ofDays(4));

        awaitThat(() -> {
            clock.advance(Duration.ofMillis(100)); // The report is cached.
            return component("earnings").detail().contains(FakeAddresses.of(2));
        });
        assertThat(component("earnings").code()).isEmpty();
        assertThat(pool.coins()
                        .get(0)
                        .treasury()
                        .earnings()
                        .join()
                        .accounts()
                        .get(0)
                        .overdueMillis())
                .isNull();
    }

    @Test
    void workThatAWrongClockDatedInTheFutureDegradesHealthUntilItsDayIsClosed() throws InterruptedException {
        builder.payout(PayoutTerms.parse("pplns")).payments(new FakeWallet(), PaymentPolicy.defaults());
        start(WorkSources.of(WorkSource.of("a", a).withEarningsAccount(FakeAddresses.of(2))));
        moveTo(a, a.height);
        assertThat(miner.submit(solveShare(newestJob()))).isEqualTo(ShareVerdict.ACCEPTED);

        clock.shiftWallClock(Duration.ofDays(-400));
        var misdated = raised(HealthCode.EARNINGS_DATED_IN_FUTURE, this::earningsLater);
        assertThat(component("earnings").detail()).endsWith("is dated " + FIRST_DAY);
        misdated.endsAfter(() -> writeOffFirstDay("wrong clock"));
        assertThat(component("earnings").code()).isEmpty();
    }

    private void writeOffFirstDay(String reason) {
        pool.coins().get(0).treasury().writeOff(new WriteOff(null, FIRST_DAY, FIRST_DAY, reason));
    }

    private ComponentHealth earningsLater() {
        clock.advance(Duration.ofMillis(100)); // The report is cached.
        return component("earnings");
    }

    @Test
    void forecastUsesOwnBlockRewardDuringUpstreamTurn() {
        builder.payout(PayoutTerms.parse("pplns")).payments(new FakeWallet(), PaymentPolicy.defaults());
        start(WorkSources.of(WorkSource.of("a", a).withEarningsAccount(FakeAddresses.of(2))));
        moveTo(a, a.height);

        assertThat(pool.outlooks().get(0).reward())
                .isEqualTo(node.template(100, ScriptedUpstream.block(100)).coinbaseValue());
    }

    private ComponentHealth component(String name) {
        return pool.health().components().stream()
                .filter(part -> part.component().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the work of the share that the first upstream was last asked for: five seconds of hashing. */
    private long requestedWork() {
        return 5 * a.hashrates.get(a.hashrates.size() - 1).longValueExact();
    }

    private static long workOf(Difficulty difficulty) {
        return ShareTarget.of(difficulty, 1).work().lo();
    }

    private void awaitAlarm(AlarmKind kind) {
        awaitThat(() -> {
            var unused = pool.health(); // The health check raises the earnings alarms.
            return pool.control().orElseThrow().alarms().stream()
                    .anyMatch(alarm -> alarm.kind().equals(kind.name()));
        });
    }

    private Job newestJob() {
        return (Job) frontEnd.ingress().currentJob();
    }

    private static String sourceOf(Job job) {
        return job.upstream() == null ? WorkSource.OWN : job.upstream().source();
    }

    private static void awaitThat(Callable<Boolean> condition) {
        await().atMost(Duration.ofSeconds(90))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(condition);
    }

    /** Returns the first job of the next turn, whose source must not be at a lower height than the miners. */
    private Job nextTurn() {
        long before = newestJob().number();
        clock.advance(TURN);
        idle.sendNewWork(true);
        awaitThat(() -> newestJob().number() > before);
        return newestJob();
    }

    private Job advanceToTurnOf(String source) {
        while (!sourceOf(newestJob()).equals(source)) {
            nextTurn();
        }
        return newestJob();
    }

    private ShareSubmission solveShare(Job job) {
        miner.session.assign(job);
        return miner.solve(job, ++extranonce2, miner.session.currentTarget().target(), job.networkTarget());
    }

    /** Makes the active upstream send a clean job at this height, and waits for the pool to forward it. */
    private void moveTo(ScriptedUpstream upstream, int height) {
        long before = newestJob().number();
        clock.advance(Duration.ofMillis(100));
        upstream.height = height;
        upstream.sendNewWork(true);
        awaitThat(() -> newestJob().number() > before);
    }
}
