package io.otedama.gateway.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.Pool;
import io.otedama.WorkerSnapshot;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.MiningJob;
import io.otedama.spi.PoolClock;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class EvictedWorkersTest {
    private final FakeFrontEnd frontEnd = new FakeFrontEnd();

    @Test
    @Tag(Tags.SLOW)
    void anOwnersPageShowsWorkersThatTheSnapshotOmits() throws InterruptedException {
        try (Pool pool = PlainPool.builder(new FakeNode(FakeNode.HARD_BITS), frontEnd)
                .maxWorkers(1)
                .build()) {
            pool.start();
            mine("alice.a");
            mine("bob.a");
            mine("alice.b");
            PoolPicture picture = new PictureCache(new LocalPool(pool), PoolClock.system()).current();

            assertThat(picture.snapshot().workers())
                    .extracting(WorkerSnapshot::name)
                    .containsExactly("alice.b");
            assertThat(picture.miner("alice").workers())
                    .extracting(WorkerSnapshot::name)
                    .containsExactly("alice.a", "alice.b");
            MinerTotals first = picture.miner("alice");
            assertThat(picture.miner("alice")).isSameAs(first);
            assertThat(picture.miner("alice").accepted()).isEqualTo(2);
            assertThat(WorkerStatus.of(picture.worker("bob.a").orElseThrow(), picture.takenMillis()))
                    .isEqualTo(WorkerStatus.OFFLINE);
        }
    }

    private void mine(String user) throws InterruptedException {
        FakeMiner miner = FakeMiner.awaitLogin(frontEnd, user);
        MiningJob job = frontEnd.ingress().currentJob();
        miner.session.assign(job);
        assertThat(miner.submit(
                        miner.solve(job, 1, miner.session.currentTarget().target(), null)))
                .isEqualTo(ShareVerdict.ACCEPTED);
        frontEnd.lane().disconnect(miner.session);
    }
}
