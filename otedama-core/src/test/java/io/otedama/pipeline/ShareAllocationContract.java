package io.otedama.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.otedama.accounting.Accounting;
import io.otedama.job.Job;
import io.otedama.payout.PayoutTerms;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.ShareJournal;
import io.otedama.watch.outcome.ShareEvidence;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Nothing is allocated from decoded share to drained verdict, on any thread of the pipeline or the journal, under any
 * payout scheme. Windows are full, so every share makes the oldest one be reread and evicted. A subclass supplies the
 * cases (number of stage threads, and terms) with {@code static Stream<Arguments> cases()}.
 */
public abstract class ShareAllocationContract {
    /**
     * The size of an in-memory journal, at about 10,000 shares for each chunk. It allocates until it is full, so a larger
     * one would use up the rounds.
     */
    static final int CHUNKS = 13;

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int WARM_UP = 75_000;
    private static final int SHARES = 50_000;

    /** The first block found loads classes. That may happen by chance in one round, but hardly in all of them. */
    private static final int MAX_ROUNDS = 8;

    /** Enough rounds to fill the longest window. */
    private static final int MIN_ROUNDS = 2;

    /** Work 2^21. Every hash is a share with a work of 1, so blocks are rare and a window of 0.01 fills quickly. */
    private static final int NETWORK_BITS = 0x1e080000;

    private static final int WINDOW = (1 << 21) / 100;

    private static final int SHARES_PER_RETENTION = 5_000;

    /**
     * Opens a new journal on the calling thread. It must hold at least 120,000 shares, which is more than any scheme
     * retains.
     */
    protected abstract ShareJournal open();

    /** Writes what the ledger holds before the payout scheme is chosen and the worker "miner" logs in. */
    void prepare(PipelineRig rig) {}

    /** Called before each share is submitted. */
    void beforeShare(PipelineRig.Miner miner) {}

    @ParameterizedTest
    @MethodSource("cases")
    void anAcceptedShareAllocatesLessThanOneByte(int stageThreads, String terms) throws Exception {
        // Threads inherit the group of their creator, so the group holds exactly this pipeline's threads.
        ThreadGroup group = new ThreadGroup("allocation-" + stageThreads);
        CompletableFuture<Double> measured = new CompletableFuture<>();
        new Thread(group, () -> complete(measured, group, stageThreads, terms)).start();
        double bytes = measured.get(120, TimeUnit.SECONDS);
        System.out.printf(
                "%s, %d stage threads, %s: %.3f bytes per share%n",
                getClass().getSimpleName(), stageThreads, terms, bytes);
        assertThat(bytes).isLessThan(1.0);
    }

    private void complete(CompletableFuture<Double> measured, ThreadGroup group, int stageThreads, String terms) {
        try {
            measured.complete(bytesPerShare(group, stageThreads, terms));
        } catch (RuntimeException | Error e) {
            measured.completeExceptionally(e);
        }
    }

    private double bytesPerShare(ThreadGroup group, int stageThreads, String terms) {
        PipelineConfig config = PipelineRig.config()
                .withRingSize(1 << 14)
                .withStageThreads(stageThreads)
                .withDuplicates(1 << 19, 1 << 19);
        try (ShareJournal journal = open();
                PipelineRig rig = new PipelineRig(config, PipelineRig.SHA256D, journal).started()) {
            rig.pipeline.observeShares(new ShareEvidence(1));
            rig.bits = NETWORK_BITS;
            prepare(rig);
            Job job = rig.issue(1);
            choose(rig, terms);
            PipelineRig.Miner miner = rig.loop().miner("miner");
            miner.session.assign(job);
            mine(rig, journal, miner, job, 0, WARM_UP);
            long bytes = Long.MAX_VALUE;
            int rounds = 0;
            while (rounds < MIN_ROUNDS || (bytes >= SHARES && rounds < MAX_ROUNDS)) {
                long before = allocated(group);
                mine(rig, journal, miner, job, WARM_UP + rounds * SHARES, SHARES);
                bytes = Math.min(bytes, allocated(group) - before);
                rounds++;
            }
            assertThat(miner.count(ShareVerdict.ACCEPTED)).isEqualTo(WARM_UP + rounds * SHARES);
            assertThat(rig.fatal).isEmpty();
            if (terms.contains("window")) {
                long tail = rig.pipeline.query(Accounting::retainFrom).join();
                assertThat(tail).isBetween((long) WARM_UP, journal.durableSequence() - WINDOW);
            }
            return bytes / (double) SHARES;
        }
    }

    private static void choose(PipelineRig rig, String text) {
        PayoutTerms terms = PayoutTerms.parse(text);
        ByteBuffer bytes = ByteBuffer.allocate(512).order(ByteOrder.LITTLE_ENDIAN);
        ConfigRecord config = new ConfigRecord().encode(bytes, 1, terms.scheme(), terms.parameterText(), 0, 0, "");
        rig.pipeline.publish(config, null).join();
    }

    private void mine(PipelineRig rig, ShareJournal journal, PipelineRig.Miner miner, Job job, int from, int count) {
        for (int i = 0; i < count; i += SHARES_PER_RETENTION) {
            mine(miner, job, from + i, SHARES_PER_RETENTION);
            // Updates the journal's retention, as every new job does.
            rig.pipeline
                    .query(Accounting::retainFrom)
                    .thenAccept(journal::retain)
                    .join();
        }
    }

    private void mine(PipelineRig.Miner miner, Job job, int from, int count) {
        for (int i = 0; i < count; i++) {
            // This keeps shares from being parked, because that path may allocate.
            while (miner.tokens - miner.verdictCount >= 512) {
                miner.loop.drainNow();
            }
            beforeShare(miner);
            miner.submitAndUnpark(job, from + i);
        }
        while (miner.verdictCount < miner.tokens) {
            miner.loop.drainNow();
            Thread.onSpinWait();
        }
    }

    private static long allocated(ThreadGroup group) {
        Thread[] threads = new Thread[64];
        int count = group.enumerate(threads);
        long sum = 0;
        for (int i = 0; i < count; i++) {
            sum += THREADS.getThreadAllocatedBytes(threads[i].getId());
        }
        return sum;
    }
}
