package io.otedama.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.SeededRandom;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.job.Job;
import io.otedama.spi.JobRecord;
import io.otedama.spi.UpstreamJob;
import io.otedama.testkit.Tags;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whatever an upstream puts into a job, the job is either unusable or can be journaled, assigned and credited. */
@Tag(Tags.SLOW)
class HostileJobsTest extends SourceFixture {

    private static final int ROUNDS = SeededRandom.rounds(500, 10_000);

    private final SeededRandom random = SeededRandom.forTest(HostileJobsTest.class);

    @Test
    void corruptCoinbaseIsStillMined() {
        start(primaryAndBackup());
        for (int i = 0; i < ROUNDS; i++) {
            UpstreamJob job = a.job(random.nextBoolean());
            for (int flips = 1 + random.nextInt(4); flips > 0; flips--) {
                byte[] part = random.nextBoolean() ? job.coinbasePrefix() : job.coinbaseSuffix();
                part[random.nextInt(part.length)] =
                        (byte) (random.nextBoolean() ? random.nextInt() : -random.nextInt(4));
            }
            sendAndVerify(job);
        }
        assertThat(activeSource()).isEqualTo("a");
    }

    @Test
    void sourceSwitchSurvivesRandomFieldValues() {
        start(WorkSources.of(WorkSource.of("a", a)));
        for (int i = 0; i < ROUNDS; i++) {
            sendAndVerify(withRandomFields(a.job(random.nextBoolean())));
        }

        a.sendNewWork(true);
        advanceSeconds(1);
        assertThat(table.isCurrent(newestJob())).isTrue();
    }

    private UpstreamJob withRandomFields(UpstreamJob job) {
        BlockHeader header = job.header();
        return new UpstreamJob(
                new BlockHeader(
                        sometimes(random.nextInt(), header.version()),
                        sometimes(Hash256.ofInternal(random.bytes(Hash256.BYTES)), header.previousBlock()),
                        Hash256.ZERO,
                        sometimes(random.nextInt(), header.time()),
                        sometimes(random.nextInt(36) << 24 | random.nextInt(1 << 24), header.bits()),
                        0),
                resized(job.coinbasePrefix()),
                sometimes(random.nextInt(33), job.extranonceBytes()),
                resized(job.coinbaseSuffix()),
                Collections.nCopies(sometimes(random.nextInt(256), 0), Hash256.ZERO),
                sometimes(random.nextInt(), job.versionMask()),
                sometimes(anyTarget(), job.target()),
                job.clean(),
                job.submitter());
    }

    private Target anyTarget() {
        int bits = random.nextInt(257);
        return Target.of(
                random.nextBoolean()
                        ? new BigInteger(bits, random)
                        : BigInteger.ONE.shiftLeft(bits).subtract(BigInteger.ONE));
    }

    private byte[] resized(byte[] bytes) {
        return sometimes(Arrays.copyOf(bytes, random.nextInt(1 << random.nextInt(16))), bytes);
    }

    private <T> T sometimes(T unusual, T usual) {
        return random.nextInt(5) == 0 ? unusual : usual;
    }

    private void sendAndVerify(UpstreamJob sent) {
        a.listener.onTarget(sent.target());
        a.listener.onJob(sent);
        advanceSeconds(1);
        jobs.clear();
        Job job = newestJob();
        assertThat(job.coinbaseValue()).isNotNegative();
        assertThat(job.height()).isNotNegative();
        assertThat(JobRecord.ofUpstream(0, job, "", null, 0).previousBlock()).isEqualTo(job.previousBlock());
        ShareTarget miner = session("cgminer/4").currentTarget();
        assertThat(job.credit(miner).work()).isLessThanOrEqualTo(miner.work());
        var unused = job.upstream().onShare("w", miner, 0, 0);
    }
}
