package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.chain.ShareTarget;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.spi.MiningJob;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FakeSessionStore;
import io.otedama.testkit.PlainPool;
import org.junit.jupiter.api.Test;

/** Tests worker sessions across a restart with an empty journal. */
class PoolSessionsTest {
    private static final Difficulty HARD = Difficulty.of("0.000001");

    private final FakeSessionStore store = new FakeSessionStore();

    private Pool pool(FakeFrontEnd frontEnd) {
        return PlainPool.builder(new FakeNode(FakeNode.HARD_BITS), frontEnd)
                .sessionStore(store)
                .build();
    }

    private static void mineOneShare(FakeFrontEnd frontEnd) throws InterruptedException {
        FakeMiner miner = new FakeMiner(frontEnd, "alice.1", "d=0.000001");
        MiningJob job = frontEnd.ingress().currentJob();
        miner.session.assign(job);
        assertThat(miner.submit(miner.solve(job, 1, ShareTarget.of(HARD, 1).target(), null)))
                .isEqualTo(ShareVerdict.ACCEPTED);
    }

    @Test
    void returningWorkerRecoversDifficultyAndShareCounts() throws InterruptedException {
        FakeFrontEnd first = new FakeFrontEnd();
        try (Pool pool = pool(first)) {
            pool.start();
            mineOneShare(first);
        }
        assertThat(store.closed).isTrue();
        assertThat(store.states).containsOnlyKeys("alice.1");

        FakeFrontEnd second = new FakeFrontEnd();
        try (Pool restarted = pool(second)) {
            restarted.start();
            FakeMiner reconnected = new FakeMiner(second, "alice.1", "x");
            reconnected.session.assign(second.ingress().currentJob());
            assertThat(reconnected.session.currentTarget().difficulty()).isEqualTo(HARD.toPowerOfTwo());
            assertThat(restarted.snapshot().workers())
                    .singleElement()
                    .satisfies(w -> assertThat(w.acceptedShares()).isEqualTo(1));
        }
    }

    @Test
    void failingStoreDegradesHealthWithoutStoppingMining() throws Exception {
        store.failing = true;
        FakeFrontEnd frontEnd = new FakeFrontEnd();
        try (Pool pool = pool(frontEnd)) {
            pool.start();
            mineOneShare(frontEnd);
            assertThat(pool.state()).isEqualTo(PoolState.RUNNING);
            assertThat(pool.snapshot().health())
                    .filteredOn(h -> h.status() == Status.DEGRADED)
                    .extracting(ComponentHealth::component)
                    // The clock is degraded because the fake node's time is in another year.
                    .containsExactly("clock", "session store");
        }
        assertThat(store.closed).isTrue();
    }

    @Test
    void unstartedPoolClosesItsSessionStore() {
        pool(new FakeFrontEnd()).close();
        assertThat(store.closed).isTrue();
    }
}
