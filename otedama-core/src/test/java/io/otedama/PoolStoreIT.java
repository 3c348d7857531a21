package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Difficulty;
import io.otedama.chain.ShareTarget;
import io.otedama.error.StoreException;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.PoolQuery;
import io.otedama.spi.QueryStore;
import io.otedama.spi.StoreBatch;
import io.otedama.spi.StorePosition;
import io.otedama.spi.StoredWork;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.Tags;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests a pool whose query store is intermittently unavailable. */
class PoolStoreIT {
    private static final Difficulty EASY = Difficulty.of("0.000001");
    private static final ShareTarget SHARE = ShareTarget.of(EASY, 1);

    private final FakeFrontEnd frontEnd = new FakeFrontEnd();
    private final InMemoryJournal journal = new InMemoryJournal();
    private final FlakyStore store = new FlakyStore();
    private final Pool pool = PlainPool.builder(new FakeNode(FakeNode.HARD_BITS), frontEnd)
            .journal(journal)
            .store(store)
            .fixedDifficulty(EASY)
            .build();

    @BeforeEach
    void start() {
        pool.start();
    }

    @AfterEach
    void close() {
        pool.close();
    }

    /** A store that keeps only its position and the batches that it received. */
    private static final class FlakyStore implements QueryStore {
        private final List<StoreBatch> batches = new CopyOnWriteArrayList<>();
        private volatile StorePosition position = StorePosition.NONE;
        private volatile boolean unavailable = true;

        /** If set, the store applies the next batch and then throws this anyway. */
        private volatile Throwable failAfterApply;

        private volatile boolean closed;

        /** Open when the store is not slow. */
        private volatile CountDownLatch gate = new CountDownLatch(0);

        private final CountDownLatch waiting = new CountDownLatch(1);

        @Override
        public StorePosition position() {
            if (unavailable) {
                throw new StoreException("the store is gone");
            }
            return position;
        }

        @Override
        public void apply(StoreBatch batch) {
            try {
                if (gate.getCount() > 0) {
                    waiting.countDown();
                }
                gate.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            if (unavailable || !batch.after().equals(position)) {
                throw new StoreException("the store is gone or elsewhere");
            }
            batches.add(batch);
            position = batch.position();
            Throwable failure = failAfterApply;
            failAfterApply = null;
            if (failure instanceof Error error) {
                throw error;
            } else if (failure != null) {
                throw (StoreException) failure;
            }
        }

        @Override
        public void clear() {
            batches.clear();
            position = StorePosition.NONE;
        }

        @Override
        public PoolQuery query() {
            throw new StoreException("this store answers no questions");
        }

        @Override
        public void close() {
            closed = true;
        }

        private long shares() {
            return batches.stream()
                    .flatMap(batch -> batch.work().stream())
                    .mapToLong(StoredWork::shares)
                    .sum();
        }
    }

    private void mine(int nonce) throws Exception {
        FakeMiner miner = new FakeMiner(frontEnd, "alice.rig", "x");
        miner.session.assign(frontEnd.ingress().currentJob());
        assertThat(miner.submit(miner.solve(frontEnd.ingress().currentJob(), nonce, SHARE.target(), null)))
                .isEqualTo(ShareVerdict.ACCEPTED);
    }

    private ComponentHealth.Status storeHealth() {
        return pool.snapshot().health().stream()
                .filter(health -> health.component().equals("store"))
                .findFirst()
                .orElseThrow()
                .status();
    }

    @Test
    @Tag(Tags.SLOW)
    void unavailableStoreDoesNotBlockMiningAndCatchesUpLater() throws Exception {
        await().until(() -> storeHealth() == ComponentHealth.Status.DEGRADED);
        mine(1);
        assertThat(store.batches).isEmpty();
        store.unavailable = false;
        await().until(() -> store.shares() == 1);
        await().until(() -> storeHealth() == ComponentHealth.Status.UP);
    }

    @Test
    void slowStoreDoesNotBlockMining() throws Exception {
        store.gate = new CountDownLatch(1);
        store.unavailable = false;
        assertThat(store.waiting.await(60, TimeUnit.SECONDS)).isTrue();
        for (int nonce = 1; nonce <= 3; nonce++) {
            mine(nonce);
        }
        assertThat(store.batches).isEmpty();
        store.gate.countDown();
        await().until(() -> store.shares() == 3);
    }

    @ParameterizedTest
    @Tag(Tags.SLOW)
    @ValueSource(booleans = {false, true})
    void batchWrittenDespiteErrorIsNotAppliedTwice(boolean error) throws Exception {
        store.unavailable = false;
        await().until(() -> store.position.sequence() == journal.durableSequence());
        String message = "nobody knows whether that was written";
        store.failAfterApply = error ? new AssertionError(message) : new StoreException(message);
        mine(1);
        await().until(() -> store.shares() == 1 && storeHealth() == ComponentHealth.Status.UP);
        mine(2);
        await().until(() -> store.position.sequence() == journal.durableSequence());
        assertThat(store.shares()).isEqualTo(2);
    }

    @Test
    void queriesAreDelegatedToStore() {
        assertThatThrownBy(pool::query).isInstanceOf(StoreException.class).hasMessageContaining("no questions");
    }

    @Test
    void clearedStoreIsRefilledWithoutNewRecords() throws Exception {
        store.unavailable = false;
        mine(1);
        await().until(() -> store.shares() == 1 && store.position.sequence() == journal.durableSequence());
        store.clear();
        await().until(() -> store.shares() == 1 && store.position.sequence() == journal.durableSequence());
    }

    @Test
    void closeLeavesStoreUpToDateAndClosed() throws Exception {
        store.unavailable = false;
        await().until(() -> storeHealth() == ComponentHealth.Status.UP && store.position.sequence() > 0);
        mine(1);
        pool.close();
        assertThat(store.closed).isTrue();
        assertThat(store.position.sequence()).isEqualTo(journal.durableSequence());
    }
}
