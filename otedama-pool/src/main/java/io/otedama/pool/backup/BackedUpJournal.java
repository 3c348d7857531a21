package io.otedama.pool.backup;

import io.otedama.error.ErrorHandler;
import io.otedama.error.JournalException;
import io.otedama.internal.SafeClose;
import io.otedama.pool.backup.ContinuousBackup.Writer;
import io.otedama.pool.settings.BackupSettings;
import io.otedama.spi.JournalBackup;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ShareJournal;
import io.otedama.storage.journal.BackedUpMark;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A journal together with its continuous backup. Closing it closes both. */
public final class BackedUpJournal extends ForwardingJournal {
    private final JournalBackup backup;

    private BackedUpJournal(ShareJournal journal, JournalBackup backup) {
        super(journal);
        this.backup = backup;
    }

    /** Returns the journal with the backup that the settings ask for. It does not contact the target yet. */
    public static ShareJournal of(ShareJournal journal, BackupSettings settings, Path data, Writer writer) {
        return of(journal, settings, data, writer, null);
    }

    /** @param customSnapshots the application's own store of snapshots; null if they are in the data directory */
    public static ShareJournal of(
            ShareJournal journal,
            BackupSettings settings,
            Path data,
            Writer writer,
            @Nullable LedgerStore customSnapshots) {
        LedgerStore snapshots = customSnapshots == null ? null : new CustomSnapshots(customSnapshots, journal);
        return settings.hasTarget()
                ? of(
                        journal,
                        new BackupStore(settings.openTarget(), settings.keyBytes()),
                        data,
                        new ContinuousBackup.Options(settings.interval(), writer, snapshots, true, PoolClock.system()))
                : new BackedUpJournal(
                        journal, new NoTarget(settings.location(), CustomJournal.directoryOf(journal, data)));
    }

    static ShareJournal of(ShareJournal journal, BackupStore store, Path data, ContinuousBackup.Options options) {
        return new BackedUpJournal(
                journal, SafeClose.onFailure(store, () -> new ContinuousBackup(store, journal, data, options)));
    }

    private static final class NoTarget implements JournalBackup {
        private final String location;
        private final Path journalDirectory;

        NoTarget(String location, Path journalDirectory) {
            this.location = location;
            this.journalDirectory = journalDirectory;
        }

        @Override
        public String location() {
            return location;
        }

        /** Lets other processes read the whole journal again, because nobody updates the mark any more. */
        @Override
        public CompletableFuture<?> start(boolean isKnown, ErrorHandler errors) {
            try {
                BackedUpMark.delete(new NioDisk(journalDirectory));
                return CompletableFuture.completedFuture(null);
            } catch (IOException e) {
                throw new JournalException("cannot write to journal " + journalDirectory + ": " + e, e);
            }
        }
    }

    @Override
    public JournalBackup backup() {
        return backup;
    }

    /** Also keeps the backup's last record, by which the next start recognises the backup, and all later ones. */
    @Override
    public void retain(long sequence) {
        journal.retain(Math.max(1, Math.min(sequence, backup.backedUpSequence())));
    }

    @Override
    public void close() {
        SafeClose.close(backup::stop);
        journal.close();
    }
}
