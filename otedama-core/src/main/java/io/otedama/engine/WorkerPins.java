package io.otedama.engine;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Difficulty;
import io.otedama.pipeline.BackupWait;
import io.otedama.pipeline.BooksGate;
import io.otedama.session.WorkerTable;
import io.otedama.spi.DifficultyPinRecord;
import io.otedama.spi.PoolClock;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Keeps the operator's pinned difficulties in the journal, so that they survive a crash and a failover. Thread-safe. */
final class WorkerPins {
    private final WorkerTable workers;
    private final BooksGate gate;
    private final PoolClock clock;

    /** False while a cluster node runs a version that cannot read the record. */
    private final boolean isJournaled;

    /** Applies the journal's pins. Call before the first miner connects. */
    WorkerPins(WorkerTable workers, BooksGate gate, PoolClock clock) {
        this.workers = workers;
        this.gate = gate;
        this.clock = clock;
        this.isJournaled = gate.ask(Accounting::tracksFunds);
        workers.fixDifficulties(
                gate.ask(accounting -> accounting.registry().difficultyPins().all()));
    }

    Map<String, Difficulty> all() {
        return workers.fixedDifficulties();
    }

    /** See {@link io.otedama.spi.PoolControl#fixDifficulty}. */
    synchronized boolean set(String worker, @Nullable Difficulty difficulty) {
        Optional<String> name = workers.nameToFix(worker);
        if (name.isEmpty()) {
            return false;
        }

        if (isJournaled) {
            gate.write(DifficultyPinRecord.of(clock.epochMillis(), name.get(), difficulty));
        }
        boolean isFixed = workers.fixDifficulty(name.get(), difficulty);
        BackupWait.await(gate.journal(), BackupWait.RECORDED);
        return isFixed;
    }
}
