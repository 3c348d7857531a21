package io.otedama.pool.data;

import io.otedama.OfflineCoin;
import io.otedama.error.GuardStoreException;
import io.otedama.metrics.InMemoryMetrics;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.security.Guard;
import io.otedama.security.GuardConfig;
import io.otedama.security.WorkerNames;
import io.otedama.spi.GuardRecord;
import io.otedama.spi.PoolClock;
import io.otedama.storage.guard.FileGuardStore;
import io.otedama.storage.journal.JournalReader;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A command that reads what the guard of a data directory remembers. */
abstract class GuardDataCommand extends DataCommand {
    private @Nullable JournalReader journal;

    GuardDataCommand(CommandOutput output) {
        super(output);
    }

    @Override
    protected final int read(JournalReader journal) {
        this.journal = journal;
        Path directory = DataDirectory.guard(data());
        try {
            return read(directory, FileGuardStore.read(directory));
        } catch (GuardStoreException e) {
            output.note("otedama-pool: " + e.getMessage());
            return ExitCode.UNREADABLE;
        }
    }

    /**
     * Does the work and returns the exit code.
     *
     * @param directory of the guard's store
     */
    protected abstract int read(Path directory, List<GuardRecord> records);

    /** A worker, alone or behind its address, as the pool knows it, from any spelling that a login takes. */
    protected final String spelled(String subject) {
        return OfflineCoin.OWN
                .network(Objects.requireNonNull(journal), snapshots())
                .map(network -> WorkerNames.ofSubject(subject, network))
                .orElse(subject);
    }

    /** What is on disk is up to some seconds older than what the running pool knows. */
    protected final void noteIfInUse() {
        if (isInUse()) {
            output.note("a pool runs in this directory: this is what it had written down some seconds ago");
        }
    }

    /** The guard as it was when it wrote that. */
    static Guard guard(List<GuardRecord> records) {
        Guard guard = new Guard(GuardConfig.defaults(), PoolClock.system(), new InMemoryMetrics(), event -> {});
        guard.restore(records);
        return guard;
    }

    static String time(long epochMillis) {
        return Instant.ofEpochMilli(epochMillis).toString();
    }
}
