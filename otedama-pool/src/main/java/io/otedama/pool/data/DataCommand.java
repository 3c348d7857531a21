package io.otedama.pool.data;

import io.otedama.error.JournalException;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.storage.journal.JournalReader;

/**
 * The base of commands that read the journal of a data directory without changing it. They also work while the pool
 * runs.
 */
abstract class DataCommand extends DirectoryCommand {
    @Override
    protected final int run() {
        try (JournalReader journal = JournalReader.open(DataDirectory.existingJournal(data()))) {
            return read(journal);
        }
    }

    /**
     * Runs the command on the opened journal and returns the exit code.
     *
     * @throws JournalException if the journal cannot be read
     */
    protected abstract int read(JournalReader journal);
}
