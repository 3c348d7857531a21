package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Difficulty;
import io.otedama.spi.JournalCursor;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.PlainPool;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A pinned difficulty needs only the journal, as it is when the call returns. That is all that a crash or a failover leaves. */
class DifficultyPinTest {
    private static final String WORKER = PlainPool.ADDRESS + ".rig";
    private static final Difficulty PINNED = Difficulty.of("0.25");

    private FaultyJournal journal = new FaultyJournal();
    private FakeFrontEnd frontEnd;

    private Pool start() {
        frontEnd = new FakeFrontEnd();
        Pool pool = PlainPool.builder(new FakeNode(FakeNode.HARD_BITS), frontEnd)
                .journal(journal)
                .build();
        pool.start();
        return pool;
    }

    private Difficulty pinAtLogin() {
        return new FakeMiner(frontEnd, WORKER, "x").worker.fixedDifficulty();
    }

    /** Leaves the next pool a copy of what is durable now. */
    private void crash() {
        journal = journal.durableCopy();
    }

    @Test
    void aPinAndItsReleaseSurviveACrash() {
        try (Pool pool = start()) {
            assertThat(pool.control().orElseThrow().fixDifficulty(WORKER, PINNED))
                    .as("an unknown worker")
                    .isFalse();
            assertThat(pinAtLogin()).isNull();
            assertThat(pool.control().orElseThrow().fixDifficulty(WORKER, PINNED))
                    .isTrue();
            crash();
        }
        assertSnapshotHasThePin();

        try (Pool pool = start()) {
            assertThat(pinAtLogin()).isEqualTo(PINNED);
            assertThat(pool.health().live()).isTrue();
            crash();
        }

        try (Pool pool = start()) {
            assertThat(pool.control().orElseThrow().fixDifficulty(WORKER, null))
                    .as("before it logs in")
                    .isTrue();
            crash();
        }

        try (Pool pool = start()) {
            assertThat(pool.health().live()).isTrue();
            assertThat(pinAtLogin()).isNull();
        }
    }

    private void assertSnapshotHasThePin() {
        try (Accounting replayed = new Accounting(journal);
                Accounting restored = new Accounting(journal);
                JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next()) {
                replayed.apply(cursor.record());
            }
            restored.restore(replayed.state());

            assertThat(restored.registry().difficultyPins().all()).isEqualTo(Map.of(WORKER, PINNED));
            assertThat(restored.state()).isEqualTo(replayed.state());
        }
    }
}
