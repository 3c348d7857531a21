package io.otedama.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Sha256d;
import io.otedama.chain.ShareTarget;
import io.otedama.internal.ByteArrays;
import io.otedama.job.Job;
import io.otedama.job.Solution;
import io.otedama.job.UpstreamWork;
import io.otedama.session.MinerSession;
import io.otedama.spi.JobVariant;
import io.otedama.spi.UpstreamVerdict;
import java.lang.management.ManagementFactory;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which shares and blocks are forwarded to an upstream, and how miners are credited. */
class UpstreamSharesTest extends SourceFixture {

    @Test
    void creditIsCappedAtUpstreamDifficultyAndMinerFloorStillApplies() {
        start(primaryAndBackup());
        MinerSession asic = session("cgminer/4");
        MinerSession marketplace = session("NiceHash/1.0.0");

        assertThat(asic.currentTarget().difficulty()).isEqualTo(Difficulty.of(1_024));
        assertThat(marketplace.currentTarget().difficulty()).isEqualTo(Difficulty.of(524_288));
        assertThat(newestJob().credit(marketplace.currentTarget())).isEqualTo(asic.currentTarget());
        ShareTarget easy = ShareTarget.of(Difficulty.of(16), 1);
        assertThat(newestJob().credit(easy)).isEqualTo(easy);
    }

    @Test
    void forwardsSharesAtNewEasierTargetUntilUpstreamRejectsOne() {
        start(primaryAndBackup());
        UpstreamWork work = newestJob().upstream();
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
    void staleShareOfSupersededJobDoesNotStopForwardingAtNewTarget() {
        start(primaryAndBackup());
        UpstreamWork superseded = newestJob().upstream();
        a.sendNewWork(true);
        advanceSeconds(1);
        a.listener.onTarget(Difficulty.of(512).toTarget(1));
        long proof = Threshold.of(Difficulty.of(600).toTarget(1)).high();

        a.verdict = UpstreamVerdict.STALE;
        superseded.forward(new byte[6], 0, 0, 0, proof, 0);

        assertThat(newestJob().upstream().onShare("w", ShareTarget.of(Difficulty.ONE, 1), proof, 0))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"LOW_DIFFICULTY, true", "REJECTED, true", "ACCEPTED, false", "STALE, false"})
    void raisedDifficultyAppliesToEarlierJobsAfterLowDifficultyRejection(UpstreamVerdict verdict, boolean applies) {
        start(primaryAndBackup());
        UpstreamWork work = newestJob().upstream();
        ShareTarget miner = ShareTarget.of(Difficulty.of(1_024), 1);
        long easy = Threshold.of(Difficulty.of(2_000).toTarget(1)).high();
        a.listener.onTarget(Difficulty.of(65_536).toTarget(1));
        assertThat(work.onShare("w", miner, easy, 0)).isTrue();

        a.verdict = verdict;
        work.forward(new byte[6], 0, 0, 0, easy, 0);
        advanceSeconds(1);

        assertThat(work.onShare("w", miner, easy, 0)).isEqualTo(!applies);
        assertThat(work.onShare("w", miner, 0, 0)).isTrue();
        assertThat(newestJob().difficultyCap()).isEqualTo(Difficulty.of(applies ? 65_536 : 1_024));
        assertThat(table.isCurrent(jobs.get(0))).isTrue();
        assertThat(jobs).extracting(SourceFixture::prefix).doesNotHaveDuplicates();
    }

    @Test
    void sharesBelowRaisedDifficultyAreNotMistakenForWithholding() {
        start(primaryAndBackup());
        UpstreamWork work = newestJob().upstream();
        ShareTarget miner = ShareTarget.of(Difficulty.of(1_024), 1);
        long limit = Threshold.of(miner.target()).high();
        a.listener.onTarget(Difficulty.of(65_536).toTarget(1));
        a.verdict = UpstreamVerdict.LOW_DIFFICULTY;
        work.forward(new byte[6], 0, 0, 0, limit, 0);

        a.verdict = UpstreamVerdict.ACCEPTED;
        Random random = new Random(57);
        for (int i = 0; i < 20_000; i++) {
            long proof = random.nextLong(limit);
            if (work.onShare("w", miner, proof, 0)) {
                work.forward(new byte[6], 0, 0, 0, proof, 0);
            }
        }

        assertThat(a.submitted.size()).isBetween(200, 450);
        assertThat(alarms).isEmpty();
    }

    @Test
    void withholdingForwardableSharesRaisesAlarmsAndHonestMiningDoesNot() {
        start(primaryAndBackup());
        UpstreamWork work = newestJob().upstream();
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
        Job job = newestJob();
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
        Job job = newestJob();
        a.sendNewWork(true);
        Solution solution = solution(job, 0, 0);

        job.solutions().onSolution(solution);
        job.solutions().onSolution(solution);

        assertThat(a.submitted).containsExactly(Hex.decode("0000010203040506"));
        assertThat(blocks).containsExactly(solution);
    }

    /** This happens on a test network, whose difficulty falls to the minimum after a long gap. */
    @Test
    void rejectedBlocksBelowShareDifficultyDoNotCauseFailover() {
        a.bits = 0x1d00ffff;
        a.verdict = UpstreamVerdict.LOW_DIFFICULTY;
        start(primaryAndBackup());
        Job job = newestJob();
        for (int nonce = 0; nonce < 20; nonce++) {
            job.solutions().onSolution(solution(job, (int) job.curTime(), nonce));
        }
        sources.step();

        assertThat(firstSourceStatus().rejected()).isEqualTo(20);
        assertThat(activeSource()).isEqualTo("a");
    }

    private static Solution solution(Job job, int time, int nonce) {
        JobVariant variant = job.variants().get(0);
        byte[] header =
                new BlockHeader(job.version(), job.previousBlock(), Hash256.ZERO, time, job.bits(), nonce).toBytes();
        byte[] coinbase =
                ByteArrays.concat(variant.coinbasePrefix(), Hex.decode("010203040506"), variant.coinbaseSuffix());
        return new Solution(job, variant, Sha256d.of(header), header, coinbase, 1);
    }
}
