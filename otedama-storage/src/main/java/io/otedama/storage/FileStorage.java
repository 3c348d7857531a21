package io.otedama.storage;

import io.otedama.PoolBuilder;
import io.otedama.internal.SafeClose;
import io.otedama.storage.guard.FileGuardStore;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.session.FileSessionStore;
import io.otedama.storage.snapshot.FileLedgerStore;
import java.nio.file.Path;

/**
 * The files that keep a bare engine's state over a restart: its journal, ledger snapshots, worker sessions, bans and found
 * blocks. They are laid out like the data directory of a complete pool. Not thread-safe.
 *
 * <pre>{@code
 * PoolBuilder builder = FileStorage.open(Path.of("pool")).applyTo(Pool.builder());
 * }</pre>
 */
public final class FileStorage implements AutoCloseable {
    private final Path directory;
    private final FileJournal journal;
    private final FileLedgerStore snapshots;
    private final FileSessionStore sessions;
    private final FileGuardStore guard;

    private FileStorage(Path directory) {
        this.directory = directory;
        try {
            // The journal comes first, because its lock keeps a second pool away from the other files.
            journal = FileJournal.open(directory.resolve("journal"), JournalConfig.defaults());
            snapshots = FileLedgerStore.open(directory.resolve("snapshots"));
            sessions = FileSessionStore.open(directory.resolve("sessions.dat"));
            guard = FileGuardStore.open(directory.resolve("guard"));
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /**
     * Opens the stores in a directory, and creates those that do not exist. A failure leaves nothing open.
     *
     * @throws io.otedama.error.PoolException if the directory is in use, damaged or not writable
     */
    public static FileStorage open(Path directory) {
        return new FileStorage(directory);
    }

    /** Passes the stores and the directory to a builder, and returns it. The pool that it builds closes them. */
    public PoolBuilder applyTo(PoolBuilder builder) {
        return builder.dataDirectory(directory)
                .journal(journal)
                .ledgerStore(snapshots)
                .sessionStore(sessions)
                .guardStore(guard);
    }

    /** Closes the stores. Call it only if no pool was built from them. */
    @Override
    public void close() {
        SafeClose.close(guard);
        SafeClose.close(sessions);
        SafeClose.close(snapshots);
        SafeClose.close(journal);
    }
}
