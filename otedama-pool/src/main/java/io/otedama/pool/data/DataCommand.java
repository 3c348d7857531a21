package io.otedama.pool.data;

import io.otedama.error.JournalException;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.storage.journal.JournalReader;

/** A command that reads the journal of a data directory and does not change it. Beside a running pool too. */
abstract class DataCommand extends DirectoryCommand {
    @Override
    protected final int run() {
        try (JournalReader journal = JournalReader.open(DataDirectory.existingJournal(data()))) {
            return read(journal);
        }
    }

    /**
     * Does the work and returns the exit code.
     *
     * @throws JournalException when something cannot be read
     */
    protected abstract int read(JournalReader journal);
}
