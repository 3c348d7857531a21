package io.otedama.pool.backup;

import io.otedama.OfflineLedger;
import io.otedama.activity.ActivityFiles;
import io.otedama.error.ConfigurationException;
import io.otedama.error.JournalException;
import io.otedama.internal.WholeFile;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.StorePosition;
import io.otedama.storage.journal.BackedUpMark;
import io.otedama.storage.journal.Durability;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.NioDisk;
import io.otedama.storage.snapshot.FileLedgerStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Creates a data directory from a continuous backup. It claims nothing and changes nothing in the target. The directory has no
 * journal until everything is verified. Not thread-safe.
 */
public final class BackupRestore {
    /**
     * The outcome of a restore.
     *
     * @param lastMillis the time of the last record
     * @param damage what a partial restore stopped at; null if the result is complete
     * @param skipped a sentence about each damaged file that was left out
     */
    public record Result(
            DataCopy copied, long lastMillis, @Nullable String damage, List<String> skipped) {}

    /** Which damage an attempt gets past. */
    private enum Tolerance {
        NONE,
        FILES_WITHOUT_BALANCES,
        PARTIAL
    }

    private final BackupStore store;
    private final Path data;
    private final LongFunction<LongConsumer> progress;
    private final Consumer<String> notes;

    /**
     * @param data an empty directory, or one with an unfinished restore
     * @param progress returns the progress display for a journal that ends with a given record
     * @param notes receives remarks for the operator
     */
    public BackupRestore(BackupStore store, Path data, LongFunction<LongConsumer> progress, Consumer<String> notes) {
        this.store = store;
        this.data = data.toAbsolutePath().normalize();
        this.progress = progress;
        this.notes = notes;
    }

    /**
     * Restores from the newest base that is whole, or else without the damaged files that no balance depends on.
     *
     * @param allowsPartial whether to stop before any damage in the log, and mark the result as an old copy
     * @throws ConfigurationException if the directory is not empty
     * @throws DamagedObjectException if an object that is needed is missing or damaged
     * @throws JournalException if the restored ledger does not match its digests
     */
    public Result run(boolean allowsPartial) throws IOException {
        try (RestoreDestination destination = RestoreDestination.open(data)) {
            Result result = stage(destination, allowsPartial);
            destination.finish(DataDirectory.JOURNAL);
            return result;
        }
    }

    /**
     * Like a complete {@link #run}, for a pool whose application supplies the journal. That journal gets the records that
     * it lacks, so it may be empty, left from an interrupted restore, or intact.
     *
     * @throws ConfigurationException if the journal has another history, or the backup lacks records that it needs
     */
    Result runInto(ShareJournal custom) throws IOException {
        try (RestoreDestination destination = RestoreDestination.open(data)) {
            Result result = stage(destination, false);
            transfer(destination.journal(), result.copied().records(), custom);
            PositionFile.write(custom, destination.files());
            destination.finish(DataDirectory.CUSTOM_JOURNAL_COPY);
            return result;
        }
    }

    private void transfer(Path journalDirectory, long last, ShareJournal custom) throws IOException {
        custom.flush(); // An earlier attempt may have failed within a batch.
        try (FileJournal restored = FileJournal.open(journalDirectory, JournalConfig.defaults())) {
            if (restored.firstSequence() > 1) {
                throw new ConfigurationException(
                        "journal",
                        "needs every record, but the backup begins with record " + restored.firstSequence(),
                        "Remove journal(...), and restore into the built-in journal");
            }
            if (!JournalTransfer.agreeAt(Math.min(last, custom.durableSequence()), restored, custom)) {
                throw new ConfigurationException(
                        "journal", "has other records than the backup in " + store.location(), "Pass an empty journal");
            }
            custom.retain(1);
            if (custom.durableSequence() <= last) {
                JournalTransfer.catchUp(restored, custom);
            } else {
                markRunCut(custom);
            }
        }
    }

    /** Has the next start search the chain, because even an intact journal may lack a block that the lost directory had. */
    private static void markRunCut(ShareJournal journal) {
        long lastMillis;
        try (JournalCursor records = journal.readFrom(journal.durableSequence())) {
            var unused = records.next();
            RecordView last = records.record();
            if (last.type() == RecordType.FUNDS && FundsRecord.of(last).kind() == FundsRecord.Kind.RUN_CUT) {
                return;
            }
            lastMillis = last.epochMillis();
        }
        journal.append(FundsRecord.runCut(lastMillis));
        journal.flush();
    }

    /** Restores everything, but leaves it in the destination's own folders. */
    private Result stage(RestoreDestination destination, boolean allowsPartial) throws IOException {
        List<String> bases = store.baseNames();
        LogIndex index = new LogIndex(store); // After the bases, so that it reaches the end of each.
        Deque<Attempt> attempts = new ArrayDeque<>();
        bases.forEach(name -> attempts.add(new Attempt(name, allowsPartial ? Tolerance.PARTIAL : Tolerance.NONE)));
        DamagedObjectException ofNewest =
                new DamagedObjectException(Base.FOLDER, "is missing: the pool has not finished its first upload");
        for (Attempt attempt = attempts.poll(); attempt != null; attempt = attempts.poll()) {
            boolean isNewest = attempt.base.equals(bases.get(0));
            try {
                Result result = restore(attempt, bases.get(0), index, destination);
                if (!isNewest) {
                    notes.accept("an older base was used, because " + ofNewest.getMessage());
                }
                result.skipped().forEach(notes);
                return result;
            } catch (DamagedObjectException e) {
                ofNewest = isNewest ? e : ofNewest;
                if (attempt.couldSkip) {
                    attempts.add(new Attempt(attempt.base, Tolerance.FILES_WITHOUT_BALANCES));
                }
            }
        }
        throw ofNewest;
    }

    /** One try with one base. */
    private static final class Attempt {
        final String base;
        final Tolerance tolerance;
        final SkippedFiles skipped = new SkippedFiles();
        boolean couldSkip;

        /** Why the result is an old copy; null if it is none. */
        @Nullable
        String damage;

        Attempt(String base, Tolerance tolerance) {
            this.base = base;
            this.tolerance = tolerance;
        }

        void onDamage(Path file, DamagedObjectException cause) throws DamagedObjectException {
            boolean isPendingBlock = SkippedFiles.isPendingBlock(file);
            boolean isNeeded = SkippedFiles.isEssential(file) || (isPendingBlock && tolerance != Tolerance.PARTIAL);
            if (isNeeded || tolerance == Tolerance.NONE) {
                couldSkip = !isNeeded;
                throw new DamagedObjectException(base, "lacks " + file + ": " + cause.getMessage());
            }
            skipped.add(file, cause);
            damage = isPendingBlock ? file + " is damaged" : damage;
        }
    }

    /** @param newestBase the name of that object; the log is incomplete unless it reaches that base's last record */
    private Result restore(Attempt attempt, String newestBase, LogIndex index, RestoreDestination destination)
            throws IOException {
        Base base = store.base(attempt.base);
        destination.clear();
        new BaseDownload(store, base, destination).run(attempt::onDamage);
        Path journalDirectory = destination.journal();
        String damage = attempt.damage;
        StorePosition last;
        long lastMillis;
        try (FileJournal journal = FileJournal.open(
                journalDirectory, JournalConfig.defaults().withDurability(Durability.OPERATING_SYSTEM))) {
            if (journal.durableSequence() != base.last().sequence()
                    || !JournalPositions.contains(journal, base.last())) {
                throw new DamagedObjectException(base.objectName(), "does not end with the record that it names");
            }
            try {
                if (appendLog(base, index, journal, destination.files()) < Base.sequenceOf(newestBase)) {
                    throw new DamagedObjectException(newestBase, "is newer than the end of the log");
                }
            } catch (DamagedObjectException e) {
                if (attempt.tolerance != Tolerance.PARTIAL) {
                    throw e;
                }
                damage = e.getMessage();
            }
            try (JournalCursor records = journal.readFrom(journal.durableSequence())) {
                var unused = records.next();
                last = StorePosition.of(records.record());
                lastMillis = records.record().epochMillis();
            }
            if (!verifyLedger(attempt, journal, destination.files()) && damage == null) {
                damage = "the backup ends before the first start of this version";
            }
            if (damage == null) {
                journal.append(FundsRecord.runCut(lastMillis));
                journal.flush();
            }
        }

        if (damage == null) {
            // The log's last objects may be unconfirmed, so nothing counts before the first start has continued them.
            new BackedUpMark(StorePosition.NONE, store.location()).write(new NioDisk(journalDirectory));
        } else {
            WholeFile.write(journalDirectory.resolve("RESTORED"), new byte[0]);
        }
        long bytes = base.files().stream().mapToLong(Base.File::bytes).sum();
        return new Result(
                new DataCopy(last.sequence(), base.files().size(), bytes),
                lastMillis,
                damage,
                attempt.skipped.conclude(destination.files()));
    }

    /**
     * Appends the records after the base, for as long as each object is the one that its successor names.
     *
     * @return the log's last record
     */
    private long appendLog(Base base, LogIndex index, FileJournal journal, Path files) throws IOException {
        LogName anchor = base.anchor().name();
        List<LogName> lineage = index.lineage(anchor, index.end().orElse(anchor));
        LogLink previous = null;
        KeyFiles keyFiles = null;
        try (Prefetch<LogName, LogObject> objects = new Prefetch<>(lineage, store::log)) {
            for (LogName name : lineage) {
                LogObject object = objects.next();
                if (previous == null ? !object.link().equals(base.anchor()) : !previous.equals(object.previous())) {
                    throw new DamagedObjectException(name.objectName(), "does not continue the objects before it");
                }
                append(object, base, journal);
                if (object.activity() != null) {
                    new ActivityFiles(files).restore(object.activity());
                }
                previous = object.link();
                keyFiles = object.keyFiles() == null ? keyFiles : object.keyFiles();
            }
        } finally {
            if (keyFiles != null) {
                keyFiles.restoreTo(files);
            }
        }
        return Objects.requireNonNull(previous).last().sequence();
    }

    private static void append(LogObject object, Base base, FileJournal journal) throws DamagedObjectException {
        List<StorePosition> atBase = new ArrayList<>();
        Consumer<RecordView> appender = record -> {
            if (record.sequence() == base.last().sequence()) {
                atBase.add(StorePosition.of(record));
            } else if (record.sequence() > base.last().sequence()
                    && atBase.stream().allMatch(base.last()::equals)) {
                journal.append(record);
            }
        };
        object.forEachRecord(appender);
        journal.flush();
        if (!atBase.stream().allMatch(base.last()::equals)) {
            throw new DamagedObjectException(object.name().objectName(), "has another history than its base");
        }
    }

    private boolean verifyLedger(Attempt attempt, FileJournal journal, Path files) throws DamagedObjectException {
        try {
            return verifyLedger(journal, files, progress.apply(journal.durableSequence()), notes);
        } catch (JournalException e) {
            if (attempt.skipped.hasSnapshot() && journal.firstSequence() > 1) {
                throw new DamagedObjectException(attempt.base, "has a damaged snapshot, and " + e.getMessage());
            }
            throw e;
        }
    }

    /**
     * Replays the ledger from its newest snapshot, which compares it with every digest in the later records.
     *
     * @return whether the ledger's format can note the restore
     */
    public static boolean verifyLedger(
            JournalSource journal, Path data, LongConsumer progress, Consumer<String> notes) {
        try (LedgerStore snapshots = FileLedgerStore.open(DataDirectory.SNAPSHOTS.in(data))) {
            return OfflineLedger.latest(journal, snapshots, progress, notes).tracksFunds();
        } catch (IllegalStateException | ArithmeticException e) {
            throw new JournalException("the restored ledger differs from its journal: " + e.getMessage(), e);
        }
    }
}
