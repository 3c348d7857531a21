package io.otedama.coin;

import io.otedama.error.ErrorHandler;
import io.otedama.internal.Threads;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JournalBackup;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ShareJournal;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Repeats the record of the backup's target while nothing else is journaled, so that a current backup never looks {@linkplain
 * BackupGap#isStale stale}. Jobs do not suffice: they end when a tip lasts for hours, or an upstream pool is down.
 */
public final class BackupHeartbeat implements AutoCloseable {
    private static final long INTERVAL_MS = TimeUnit.MINUTES.toMillis(2);
    private static final long CLOSE_WAIT_MS = 1_000;

    private final ShareJournal journal;
    private final BooksGate gate;
    private final PoolClock clock;
    private final ScheduledExecutorService scheduler = Threads.scheduler("otedama-backup-heartbeat");
    private long lastSequence;

    public BackupHeartbeat(ShareJournal journal, BooksGate gate, PoolClock clock) {
        this.journal = journal;
        this.gate = gate;
        this.clock = clock;
    }

    /** The pipeline must be running. */
    public void start(ErrorHandler errors) {
        if (JournalBackup.isTarget(journal.backup().location())) {
            var unused = scheduler.scheduleWithFixedDelay(
                    () -> errors.guard("backup", this::beat), INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
    }

    /** Writes a record if there was none since the last call. Not thread-safe. */
    public void beat() {
        String location = journal.backup().location();
        long sequence = journal.durableSequence();
        // A new target must not be recorded before it is claimed.
        if (sequence == lastSequence
                && gate.ask(
                        ledger -> ledger.registry().backupStatus().location().equals(location))) {
            gate.write(FundsRecord.backupTarget(clock.epochMillis(), location));
        }
        lastSequence = sequence;
    }

    @Override
    public void close() {
        Threads.shutdownOrInterrupt(scheduler, CLOSE_WAIT_MS);
    }
}
