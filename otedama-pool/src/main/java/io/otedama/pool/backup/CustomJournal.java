package io.otedama.pool.backup;

import io.otedama.error.ConfigurationException;
import io.otedama.error.JournalException;
import io.otedama.internal.SafeClose;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.ShareJournal;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * An application's journal, tied to a data directory. The built-in journal lies in that directory and locks it. This class
 * takes the lock in its place, and keeps a {@link PositionFile} there.
 */
public final class CustomJournal extends ForwardingJournal {
    private final Path data;
    private final AutoCloseable lock;
    private final boolean isBackedUp;
    private final JournalMirror mirror;
    private final PositionFile position;
    private boolean isOwned;
    private boolean isClosed;

    private CustomJournal(ShareJournal journal, Path data, AutoCloseable lock, boolean isBackedUp) {
        super(journal);
        this.data = data;
        this.lock = lock;
        this.isBackedUp = isBackedUp;
        this.position = new PositionFile(journal, data);
        this.mirror = new JournalMirror(journal, DataDirectory.CUSTOM_JOURNAL_COPY.in(data));
    }

    /**
     * Locks the directory for this journal, which remains the application's until {@link #takeOwnership}.
     *
     * @throws ConfigurationException if the directory belongs to another journal
     * @throws JournalException if it is in use or cannot be written
     */
    public static CustomJournal open(ShareJournal journal, Path data, boolean isBackedUp) {
        requireNoOtherJournal(data);
        NioDisk directory = new NioDisk(DataDirectory.CUSTOM_JOURNAL.in(data));
        try {
            directory.makeDirectory();
            AutoCloseable lock = directory.lock();
            return SafeClose.onFailure(lock, () -> {
                PositionFile.check(journal, data);
                return new CustomJournal(journal, data, lock, isBackedUp);
            });
        } catch (IOException e) {
            throw new JournalException("cannot open " + directory.path() + ": " + e + "; check its permissions", e);
        }
    }

    private static void requireNoOtherJournal(Path data) {
        Path builtIn = DataDirectory.JOURNAL.in(data);
        if (Files.isDirectory(builtIn) && (FileJournal.isInUse(builtIn) || JournalReader.hasRecords(builtIn))) {
            throw new ConfigurationException(
                    "journal",
                    "is passed as an object, but this pool's ledger is in " + builtIn,
                    "Remove journal(...). To move the ledger to your journal, back the pool up continuously, stop it,"
                            + " and call restore() with a new data directory");
        }
        DataDirectory.requireNoUnfinishedRestore(data);
    }

    /** Returns the directory for the files that accompany a journal of either kind. */
    static Path directoryOf(ShareJournal journal, Path data) {
        return (journal instanceof CustomJournal ? DataDirectory.CUSTOM_JOURNAL : DataDirectory.JOURNAL).in(data);
    }

    /** Makes {@link #close} close the application's journal too. Call it once the pool is built. */
    public synchronized void takeOwnership() {
        isOwned = true;
    }

    /**
     * Rejects a new data directory for a journal that has a backup. The pool would generate new keys, and upload them in
     * place of the only copy of the old ones.
     */
    void requireUsedDirectory(String backup) {
        if (!Files.exists(DataDirectory.CUSTOM_JOURNAL_POSITION.in(data))
                && !Files.exists(DataDirectory.CUSTOM_JOURNAL_COPY.in(data))) {
            throw new ConfigurationException(
                    "data",
                    data + " is not this journal's data directory, whose keys and found blocks are backed up in "
                            + backup,
                    "Call restore() if that directory is lost, or else name it. To go without its contents, start once"
                            + " with noBackup()");
        }
    }

    JournalMirror mirror() {
        return mirror;
    }

    /** The first flush ties the directory to the journal, because the engine has accepted its pool and chain by then. */
    @Override
    public void flush() {
        journal.flush();
        if (journal.durableSequence() > 0) {
            position.follow();
        }
    }

    /** A backup needs every record, because the mirror may have to be rebuilt. */
    @Override
    public void retain(long sequence) {
        journal.retain(isBackedUp ? 1 : sequence);
    }

    @Override
    public void archiveBefore(long sequence) {
        journal.archiveBefore(sequence);
        mirror.archiveBefore(sequence);
    }

    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        mirror.close();
        position.close();
        try {
            if (isOwned) {
                journal.close();
            }
        } finally {
            SafeClose.close(lock);
        }
    }
}
