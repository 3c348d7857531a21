package io.otedama.storage.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.Pool;
import io.otedama.chain.Difficulty;
import io.otedama.chain.SeededRandom;
import io.otedama.spi.WorkerRecord;
import io.otedama.spi.WorkerState;
import io.otedama.testkit.FakeFrontEnd;
import io.otedama.testkit.FakeMiner;
import io.otedama.testkit.FakeNode;
import io.otedama.testkit.FaultyJournal;
import io.otedama.testkit.PlainPool;
import io.otedama.testkit.Tags;
import java.math.BigDecimal;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a pool that starts with the journal and the session file of a previous run. */
class ReturningWorkersTest {
    private static final int WORKER_COUNT = SeededRandom.rounds(20_000, 100_000);

    @TempDir
    Path directory;

    /** Returns a difficulty that varies by worker and is always below the network difficulty. */
    private static Difficulty difficulty(int worker) {
        // Adjacent values remain distinct after rounding.
        return Difficulty.of(BigDecimal.valueOf(3L << (worker % 29), 12));
    }

    @Test
    @Tag(Tags.SLOW)
    void restartRestoresDifficultyOfTensOfThousandsOfWorkers() {
        Path file = directory.resolve("sessions.dat");
        FaultyJournal journal = new FaultyJournal();
        try (FileSessionStore before = FileSessionStore.open(file)) {
            long now = System.currentTimeMillis();
            for (int i = 0; i < WORKER_COUNT; i++) {
                journal.append(WorkerRecord.of(now, i + 1, "account.w" + i, "account"));
                before.save("account.w" + i, new WorkerState(difficulty(i), now, i, 0));
            }
        }
        journal.flush();
        FakeFrontEnd frontEnd = new FakeFrontEnd();
        try (Pool pool = PlainPool.builder(new FakeNode(FakeNode.HARD_BITS), frontEnd)
                .journal(journal)
                .sessionStore(FileSessionStore.open(file))
                .build()) {
            pool.start();
            for (int i = 0; i < WORKER_COUNT; i++) {
                FakeMiner miner = new FakeMiner(frontEnd, "account.w" + i, "x");
                miner.session.assign(frontEnd.ingress().currentJob());
                assertThat(miner.session.currentTarget().difficulty())
                        .isEqualTo(difficulty(i).toPowerOfTwo());
                assertThat(miner.worker.statistics().acceptedShares()).isEqualTo(i);
                miner.session.close();
            }
        }
        try (FileSessionStore after = FileSessionStore.open(file)) {
            assertThat(after.size()).isEqualTo(WORKER_COUNT);
        }
    }
}
