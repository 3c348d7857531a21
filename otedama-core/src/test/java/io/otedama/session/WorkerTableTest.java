package io.otedama.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.spi.Owner;
import org.junit.jupiter.api.Test;

class WorkerTableTest {
    private static final Owner OWNER = Owner.of("account");
    private static final long START = 1_700_000_000_000L;

    private final WorkerTable workers = new WorkerTable(2);

    private Worker workerWithShares(String name) {
        Worker worker = workers.acquire(name, OWNER);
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
    void idleWorkersMakeWayForNewOnesAndKeepTheirIds() {
        Worker a = workerWithShares("a");
        workerWithShares("b");
        Worker c = workers.acquire("c", OWNER);
        assertThat(workers.acquire("d", OWNER)).isNotNull();
        assertThat(workers.acquire("a", OWNER)).as("both are in use").isNull();

        workers.release(c);
        Worker returned = workers.acquire("a", OWNER);
        assertThat(returned.id()).isEqualTo(a.id());
        assertThat(returned.isJournaled()).isTrue();
    }

    @Test
    void aRecordThatWasRolledBackIsWrittenAgainAfterAnEviction() {
        Worker first = workers.acquire("a", OWNER);
        first.markJournaled(true);
        first.markJournaled(false);
        workers.release(first);

        assertThat(workers.find("a")).isNull();
        assertThat(workers.acquire("a", OWNER).isJournaled()).isFalse();
    }
}
