package io.otedama.pool.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.StoreProjector;
import io.otedama.internal.LittleEndian;
import io.otedama.spi.InMemoryJournal;
import io.otedama.spi.WorkerRecord;
import io.otedama.testkit.InMemoryQueryStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A follower after a power loss: its store has seen ten records, and its journal has kept five. */
class FollowerStoreTest {
    private final InMemoryQueryStore store = new InMemoryQueryStore();
    private final InMemoryJournal journal = new InMemoryJournal();

    @BeforeEach
    void simulatePowerLoss() {
        InMemoryJournal before = new InMemoryJournal();
        extendTo(before, 10);
        try (StoreProjector projector = new StoreProjector(before, store)) {
            projector.catchUp();
        }
        extendTo(journal, 5);
    }

    @Test
    void theStoreWaitsForRaftToReplayTheJournal() {
        try (FollowerStore follower = new FollowerStore(journal, store)) {
            for (int i = 0; i < 2 * FollowerStore.MAX_CHECKS_WITH_LEADER; i++) {
                follower.startWhenReplayed(false);
            }
            follower.startWhenReplayed(true);
            assertThat(follower.isStarted()).isFalse();

            extendTo(journal, 12);
            follower.startWhenReplayed(true);
            await().until(() -> store.position().sequence() == 12);
        }
    }

    @Test
    void aStoreWhoseRecordsNeverArriveIsRebuilt() {
        try (FollowerStore follower = new FollowerStore(journal, store)) {
            for (int i = 0; i < FollowerStore.MAX_CHECKS_WITH_LEADER; i++) {
                follower.startWhenReplayed(true);
            }
            await().until(() -> store.position().sequence() == 5);
        }
    }

    private static void extendTo(InMemoryJournal journal, int records) {
        for (int id = (int) journal.durableSequence() + 1; id <= records; id++) {
            var unused = journal.append(new WorkerRecord().encode(LittleEndian.bytes(256), 1, id, "w" + id, "account"));
        }
        journal.flush();
    }
}
