package io.otedama.pool.data;

import io.otedama.error.JournalException;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.LedgerStore;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.snapshot.FileLedgerStore;
import java.nio.file.Path;

/** A command that reads the journal of a data directory and does not change it. Beside a running pool too. */
abstract class DataCommand extends DirectoryCommand {
    /** For subclasses. */
    protected DataCommand(CommandOutput output) {
        super(output);
    }

    @Override
    protected final int run(Path directory) {
        try (JournalReader journal = JournalReader.open(DataDirectory.existingJournal(directory))) {
            return read(journal);
        }
    }

    /** The snapshots beside the journal; there may be none. */
    protected final LedgerStore snapshots() {
        return FileLedgerStore.open(DataDirectory.snapshots(data()));
    }

    /** True while a pool runs in this data directory. */
    protected final boolean isInUse() {
        return StoppedPool.isRunning(DataDirectory.journal(data()));
    }

    /**
     * Does the work and returns the exit code.
     *
     * @throws JournalException when something cannot be read
     */
    protected abstract int read(JournalReader journal);
}
