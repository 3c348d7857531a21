package io.otedama.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.spi.Owner;
import org.junit.jupiter.api.Test;

class WorkerTableTest {
    private static final Owner OWNER = Owner.of("account");
    private static final long START = 1_700_000_000_000L;
    private static final long LATER = START + SessionKeeper.FORGET_MS + 1;

    private final WorkerTable workers = new WorkerTable(2);

    private Worker workerWithShares(String name) {
        Worker worker = workers.acquire(name, OWNER, START);
        worker.markJournaled(true);
        worker.rememberDifficulty(Difficulty.ONE, START);
        workers.release(worker);
        return worker;
    }

    @Test
    void nameReassignedToAnotherAccountBecomesNewWorker() {
        Worker before = workerWithShares("a");
        assertThat(workers.acquire("a", Owner.of("account", new byte[] {1}))).isSameAs(before);
        Worker after = workers.acquire("a", Owner.of("another"));
        assertThat(after.id()).isNotEqualTo(before.id());
        assertThat(after.isJournaled()).as("the books hear of it").isFalse();
        assertThat(before.account()).as("shares under way").isEqualTo("account");
        assertThat(workers.find("a")).isSameAs(after);
        workers.release(before);
        assertThat(workers.find("a")).isSameAs(after);
    }

    @Test
    void twoAccountsUsingSameNameAreSeparateWorkers() {
        Worker first = workers.acquire("a", Owner.of("alice"));
        Worker second = workers.acquire("a", Owner.of("bob"));
        assertThat(second.id()).isNotEqualTo(first.id());
        workers.release(second);
        assertThat(first.account()).isEqualTo("alice");
    }

    @Test
    void longIdleWorkersAreEvictedForNewOnes() {
        Worker a = workerWithShares("a");
        Worker b = workerWithShares("b");
        assertThat(workers.acquire("c", OWNER, LATER - 1))
                .as("both have mined lately")
                .isNull();
        Worker c = workers.acquire("c", OWNER, LATER + WorkerTable.SCAN_INTERVAL_MS);
        assertThat(c).isNotNull();
        assertThat(workers.acquire("d", OWNER, LATER + WorkerTable.SCAN_INTERVAL_MS))
                .isNotNull();
        assertThat(workers.acquire("a", OWNER, LATER + 2 * WorkerTable.SCAN_INTERVAL_MS))
                .as("both are in use")
                .isNull();
        workers.release(c);
        assertThat(workers.acquire("a", OWNER, LATER).id()).isGreaterThan(Math.max(a.id(), b.id()));
    }
}
