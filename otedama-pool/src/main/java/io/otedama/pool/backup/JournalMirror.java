package io.otedama.pool.backup;

import io.otedama.error.JournalException;
import io.otedama.internal.Directories;
import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.spi.ShareJournal;
import io.otedama.storage.journal.Durability;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.JournalCopy;
import io.otedama.storage.journal.JournalDamagedException;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A copy of an application's journal in the built-in format. With it, every backup has one format, and a base uploads only
 * the files that are new. It is updated for each base, and rebuilt if it is damaged or has another history. Thread-safe.
 */
final class JournalMirror implements AutoCloseable {
    private static final Log LOG = Log.of(JournalMirror.class);

    private final ShareJournal original;
    private final Path directory;
    private volatile @Nullable FileJournal copy;
    private volatile long archiveBeforeSequence;
    private boolean isClosed;

    JournalMirror(ShareJournal original, Path directory) {
        this.original = original;
        this.directory = directory;
    }

    /** Copies the data directory as if it had the built-in journal. Call it from one thread. */
    DataCopy copyWith(NioDisk data, NioDisk staging) throws IOException {
        try {
            if (!isUsable()) {
                delete();
            }
            return copy(open(), data, staging);
        } catch (JournalDamagedException e) {
            delete(); // The next attempt rebuilds it.
            throw e;
        } catch (RuntimeException e) {
            release(); // Drops the records of an unfinished batch.
            throw e;
        }
    }

    private boolean isUsable() {
        FileJournal journal;
        try {
            journal = open();
        } catch (JournalException e) {
            LOG.warn("Rebuilding the backup's copy of the journal: {}", e.getMessage());
            return false;
        }
        return journal.firstSequence() == 1 && JournalTransfer.agreeAt(journal.durableSequence(), journal, original);
    }

    private DataCopy copy(FileJournal journal, NioDisk data, NioDisk staging) throws IOException {
        Runnable catchUp = () -> JournalTransfer.catchUp(original, journal);
        catchUp.run();
        NioDisk files = new NioDisk(directory);
        JournalCopy records = new JournalCopy(files, DataCopy.journalOf(staging), files);
        DataCopy copied =
                DataCopy.make(records, new FileTree(data, staging, data), staging, catchUp::run, sequence -> {});
        archiveBefore(archiveBeforeSequence);
        return copied;
    }

    /** See {@link ShareJournal#archiveBefore}. */
    void archiveBefore(long sequence) {
        archiveBeforeSequence = sequence;
        FileJournal journal = copy;
        if (journal != null && sequence > 0) {
            journal.archiveBefore(sequence);
        }
    }

    private synchronized FileJournal open() {
        if (isClosed) {
            throw new JournalException("the pool has stopped");
        }
        FileJournal journal = copy;
        if (journal == null) {
            journal = FileJournal.open(directory, JournalConfig.defaults().withDurability(Durability.OPERATING_SYSTEM));
            copy = journal;
        }
        return journal;
    }

    /** Deletes the copy's files, if there are any. */
    private synchronized void delete() throws IOException {
        release();
        if (!isClosed && Files.exists(directory)) {
            Directories.delete(directory);
        }
    }

    private synchronized void release() {
        FileJournal journal = copy;
        copy = null;
        SafeClose.close(journal);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        release();
    }
}
