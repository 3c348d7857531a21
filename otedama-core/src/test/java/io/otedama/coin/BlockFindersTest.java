package io.otedama.coin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.accounting.Accounting;
import io.otedama.block.BlockClaim;
import io.otedama.block.BlockListener.TrackedBlock;
import io.otedama.chain.Hash256;
import io.otedama.error.PoolException;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pipeline.SharePipeline;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.session.Worker;
import io.otedama.session.WorkerTable;
import io.otedama.share.DuplicateFilter;
import io.otedama.spi.Owner;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.VirtualClock;
import org.junit.jupiter.api.Test;

class BlockFindersTest {
    private static final VirtualClock CLOCK = new VirtualClock(1_700_000_000);

    /** Otherwise the journal could not attribute the finder's next shares. */
    @Test
    void finderIsJournaledAgainAfterFailedAppend() {
        FaultyJournal journal = new FaultyJournal();
        journal.failAppend = n -> n == 1;
        WorkerTable workers = new WorkerTable(10);
        Worker alice = workers.acquire("alice.rig", Owner.of("alice"));
        PipelineConfig small = PipelineConfig.forCores(1).withRingSize(64).withDuplicates(64, 64);
        try (SharePipeline ring = new SharePipeline(
                small,
                new Sha256dProofOfWork(),
                journal,
                new Accounting(journal),
                new DuplicateFilter(small.duplicateCapacity(), small.maxSharesPerBlock()),
                CLOCK,
                new InMemoryMetrics(),
                (where, error, fatal) -> {})) {
            BlockFinders finders = new BlockFinders(ring, workers, CLOCK);
            TrackedBlock block = new TrackedBlock(Hash256.ZERO, 7, 1, 99, 50, 0);
            BlockClaim claim = new BlockClaim(block, "alice.rig", "alice");
            ring.start();

            assertThatThrownBy(() -> finders.journalFinder(claim)).isInstanceOf(PoolException.class);
            assertThat(alice.isJournaled()).isFalse();
            assertThat(finders.journalFinder(claim)).isEqualTo(alice.id());
            assertThat(alice.isJournaled()).isTrue();
        }
    }
}
