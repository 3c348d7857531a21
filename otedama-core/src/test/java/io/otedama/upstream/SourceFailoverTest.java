package io.otedama.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.job.Job;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.MiningJob.Purpose;
import io.otedama.spi.UpstreamVerdict;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests when an upstream counts as down and when the miners fail back to it. */
class SourceFailoverTest extends SourceFixture {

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
    void rejectionsThatArriveAfterFailoverAreNoRelapse() {
        start(primaryAndBackup());
        Job rejected = newest();
        a.verdict = UpstreamVerdict.REJECTED;
        for (int burst = 0; burst < 10; burst++) {
            forward(rejected, 10);
            sources.step();
        }
        assertThat(mining()).isEqualTo("b");

        pass(59);
        assertThat(mining()).isEqualTo("b");
        pass(1);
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
    void onlyALargeLastingChangeOfHashrateIsAnnouncedToTheActiveUpstream() {
        start(WorkSources.of(WorkSource.of("a", a)));
        a.hashrates.clear();
        hashrate = TEN_PETAHASH.add(TEN_PETAHASH.shiftRight(1));
        pass(300);
        hashrate = TEN_PETAHASH.shiftRight(4);
        pass(50);
        assertThat(a.hashrates).isEmpty();

        pass(20);
        hashrate = TEN_PETAHASH;
        pass(5);
        assertThat(a.hashrates).containsExactly(TEN_PETAHASH.shiftRight(4), TEN_PETAHASH);
    }

    /** Otedama and ckpool ignore a request that equals the previous one, while their vardiff keeps lowering. */
    @Test
    void theRequestToAnIdleUpstreamWhoseDifficultyHasDecayedDiffersEachTime() {
        start(primaryAndBackup());
        pass(180);
        BigInteger doubled = TEN_PETAHASH.shiftLeft(1);
        assertThat(b.hashrates).containsExactly(TEN_PETAHASH, doubled, TEN_PETAHASH, doubled);

        b.hashrates.clear();
        b.difficulty = Difficulty.of(8_388_608);
        b.sendNewWork(false);
        pass(120);
        assertThat(b.hashrates).containsExactly(TEN_PETAHASH, TEN_PETAHASH);
    }
}
