package io.otedama.pool.data;

import io.otedama.error.JournalException;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** What a running pool writes, no command writes beside it. */
final class StoppedPool {
    private StoppedPool() {}

    /**
     * @param instead what to do about the running pool
     * @throws JournalException when a pool runs there
     */
    static void require(Path journal, String instead) {
        if (isRunning(journal)) {
            throw new JournalException("journal " + journal + " is in use: " + instead);
        }
    }

    /** True while a pool writes to that journal. */
    static boolean isRunning(Path journal) {
        try {
            return new NioDisk(journal).isLocked();
        } catch (IOException e) {
            throw new UncheckedIOException(journal + " cannot be read", e);
        }
    }
}
