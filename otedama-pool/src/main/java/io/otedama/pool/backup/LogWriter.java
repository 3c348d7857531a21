package io.otedama.pool.backup;

import io.otedama.activity.ActivityFiles;
import io.otedama.activity.ActivityFiles.Piece;
import io.otedama.activity.Position;
import io.otedama.error.ConfigurationException;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import io.otedama.operation.Reload;
import io.otedama.security.RepeatLog;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.StorePosition;
import io.otedama.storage.journal.RecordPack;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Claims a target and appends the journal's records to its log. The journal is the only queue, so after any failure the next
 * call continues where this one stopped. Confined to the backup's thread, unless a method says otherwise.
 */
final class LogWriter implements AutoCloseable {
    private static final Log LOG = Log.of(LogWriter.class);

    /** How long a higher claim without an upload may take to be withdrawn, which needs three requests. */
    private static final Duration RIVAL_WAIT = Duration.ofSeconds(5);

    private static final long RIVAL_POLL_NS = 250_000_000;

    /** Every so many objects repeat unchanged key files, so that a takeover finds them near the end of the log. */
    private static final int KEY_FILES_INTERVAL = 16;

    private static final String NEW_BACKUP =
            "If it was emptied, set backup.to to a new folder or prefix in it, and " + Reload.advice();

    /** Another writer has claimed the target, so this one must stop. */
    static final class SupersededException extends PoolException {
        private static final long serialVersionUID = 1L;

        SupersededException(String message) {
            super(message);
        }
    }

    private record Upload(
            BackupStore.Sealed object,
            LogLink link,
            KeyFiles keyFiles,
            @Nullable Piece activity) {}

    private final BackupStore store;
    private final ShareJournal journal;
    private final Path data;
    private final KeyFileWatch keys;
    private final RecordPack pack = new RecordPack();
    private final RepeatLog repeats = new RepeatLog(LOG);
    private volatile @Nullable Claim claim;
    private @Nullable Claim attemptedClaim;

    /** The last object that counts; null while the log is empty. */
    private volatile @Nullable LogLink head;

    private @Nullable KeyFiles uploadedKeyFiles;
    private final AtomicBoolean areKeyFilesDue = new AtomicBoolean();

    /** The end of what was uploaded of the activity log; null before the first look at it. */
    private @Nullable Position activityEnd;

    private @Nullable Upload pending;
    private @Nullable JournalCursor cursor;

    LogWriter(BackupStore store, ShareJournal journal, Path data) {
        this.store = store;
        this.journal = journal;
        this.data = data;
        this.keys = new KeyFileWatch(data);
    }

    /** Thread-safe. */
    KeyFileWatch keys() {
        return keys;
    }

    /**
     * Takes the target over.
     *
     * @param isKnown whether the journal names the target
     * @param watch finds a writer that is still running
     * @throws ConfigurationException if the journal lacks the backup's last record, or the watch finds a writer
     */
    void claim(boolean isKnown, WriterWatch watch) throws IOException {
        long startNs = System.nanoTime();
        Optional<Claim> highest = store.highestClaim();
        long baseSequence = store.newestBaseSequence();
        LogLink end = checkedEnd(baseSequence); // A copy that is out of date must not disturb the writer.
        // A log object proves nothing: the upload that finds a disk missing has already written to its mount point.
        if (isKnown && highest.isEmpty() && baseSequence == 0) {
            throw new IOException("it is empty, although this ledger is backed up there. Check that the right disk or"
                    + " bucket is attached. " + NEW_BACKUP);
        }
        long epoch = Math.max(
                highest.map(Claim::epoch).orElse(0L),
                end == null ? 0 : end.name().claim().epoch());
        if (end != null) {
            watch.awaitSilence(end.name(), Duration.ofNanos(System.nanoTime() - startNs));
        }
        Claim own = Claim.after(epoch, attemptedClaim, PoolClock.system().epochMillis());
        attemptedClaim = own;
        try {
            store.putClaim(own, watch.describeThisWriter());
            head = checkedEnd(); // Any upload that the previous writer has confirmed is visible now.
        } catch (IOException | RuntimeException e) {
            withdraw(own);
            throw e;
        }
        claim = own;
    }

    /** Deletes a claim that will never have an upload. It would otherwise stop the writer, and leave no pool running. */
    private void withdraw(Claim unused) {
        try {
            store.delete(unused.objectName());
        } catch (IOException e) {
            repeats.warn(
                    "claim",
                    "An unused claim may stay in " + store.location()
                            + ", and would stop another pool that backs up there: " + BackupStore.explain(e));
        }
    }

    /**
     * Compares the journal with the backup, without writing to the target. Call it before the backup's thread starts.
     *
     * @throws ConfigurationException if the journal lacks the backup's last record
     */
    void requireCurrentJournal() throws IOException {
        var unused = checkedEnd(store.newestBaseSequence());
    }

    private @Nullable LogLink checkedEnd(long baseSequence) throws IOException {
        LogLink end = checkedEnd();
        if (baseSequence > journal.durableSequence()) {
            throw outOfDate(baseSequence);
        }
        return end;
    }

    private @Nullable LogLink checkedEnd() throws IOException {
        Optional<LogName> name = store.logEnd();
        if (name.isEmpty()) {
            return null;
        }
        LogLink end;
        try {
            end = store.log(name.get()).link();
        } catch (DamagedObjectException e) { // No base repairs this, because the object may be a newer copy's.
            throw new IOException(
                    e.getMessage() + ". Check backup.key. If it is right, and this is the pool's newest data directory,"
                            + " set backup.to to a new folder or prefix, and " + Reload.advice(),
                    e);
        }
        long sequence = end.last().sequence();
        if (sequence < journal.firstSequence()) {
            throw new ConfigurationException(
                    "backup.to",
                    store.location() + " ends with record " + sequence + ", which this journal no longer has",
                    "Name an empty target");
        }
        if (!JournalPositions.contains(journal, end.last())) {
            throw outOfDate(sequence);
        }
        return end;
    }

    private ConfigurationException outOfDate(long sequence) {
        return new ConfigurationException(
                "data",
                data + " is out of date, or is another pool's: it lacks record " + sequence + " of the backup in "
                        + store.location(),
                OutOfDate.remedy(data));
    }

    /**
     * Uploads the durable records, and any change of the key files or the activity log. It stores an object even if nothing is
     * new, which shows a {@link WriterWatch} that this writer is running.
     *
     * @param onPacked receives each record before it is uploaded
     * @return the end of the log; null while the journal is empty
     * @throws SupersededException if another writer has claimed the target
     */
    @Nullable
    LogLink upload(Consumer<RecordView> onPacked) throws IOException {
        if (pending != null) {
            requireHighestClaim(); // Otherwise a retry would write to the mount point of a missing disk.
            send(pending);
        }
        if (areKeyFilesDue.getAndSet(false)) {
            uploadedKeyFiles = null;
        }
        long end = journal.durableSequence();
        if (end == 0) {
            return null;
        }
        KeyFiles keyFiles = keys.read();
        Piece activity = newActivity();
        journal.force(); // A power loss must not leave the backup ahead of the disk.
        Upload next;
        do {
            next = prepare(end, keyFiles, activity, onPacked);
            pending = next;
            send(next);
            activity = null; // One piece per call, or a busy log could keep this from returning.
        } while (next.link.last().sequence() < end);
        return next.link;
    }

    /**
     * Returns the next piece of the activity log. A writer begins with the newest segment, to which an earlier one may have
     * added. Payments wait for the backup, so a failure here must not stop it.
     */
    private @Nullable Piece newActivity() {
        ActivityFiles files = new ActivityFiles(data);
        try {
            if (activityEnd == null) {
                activityEnd = files.newestSegment();
            }
            return files.after(activityEnd).orElse(null);
        } catch (IOException | UncheckedIOException e) {
            repeats.warn("activity", "Failed to read the activity log, so the backup lacks its latest entries: " + e);
            return null;
        }
    }

    /** Returns the last object that counts, once there has been an upload. Thread-safe. */
    LogLink end() {
        return Objects.requireNonNull(head);
    }

    /** Has the next upload include the key files, even if they are unchanged. Thread-safe. */
    void repeatKeyFiles() {
        areKeyFilesDue.set(true);
    }

    private void send(Upload upload) throws IOException {
        store.put(upload.object);
        requireHighestClaim();
        head = upload.link;
        uploadedKeyFiles = upload.keyFiles;
        activityEnd = upload.activity == null ? activityEnd : upload.activity.end();
        pending = null;
    }

    private Upload prepare(long end, KeyFiles keyFiles, @Nullable Piece activity, Consumer<RecordView> onPacked)
            throws IOException {
        Claim own = Objects.requireNonNull(claim);
        LogLink previous = head;
        long number = previous != null && previous.name().claim().equals(own)
                ? previous.name().number() + 1
                : 1;
        try {
            StorePosition last =
                    previous == null ? JournalPositions.of(journal, end) : packAfter(previous.last(), end, onPacked);
            LogObject object = new LogObject(
                    new LogName(own, number),
                    previous,
                    last,
                    pack.drain(),
                    keyFiles.equals(uploadedKeyFiles) && number % KEY_FILES_INTERVAL != 0 ? null : keyFiles,
                    activity);
            return new Upload(
                    store.seal(object.name().objectName(), object.encode()), object.link(), keyFiles, activity);
        } catch (IOException | RuntimeException | Error e) {
            close(); // The next attempt reads the same records again.
            var unused = pack.drain();
            throw e;
        }
    }

    /** Packs the records after a position, as far as one object holds them, and returns the last one. */
    private StorePosition packAfter(StorePosition previous, long end, Consumer<RecordView> onPacked) {
        if (previous.sequence() >= end) {
            return previous;
        }
        JournalCursor records = cursor == null ? journal.readFrom(previous.sequence() + 1) : cursor;
        cursor = records; // Opening one reads its segment from the start.
        do {
            if (!records.next()) {
                throw new JournalException("the journal ends before its durable record " + end);
            }
            pack.add(records.record());
            onPacked.accept(records.record());
        } while (records.record().sequence() < end && !pack.isFull());
        return StorePosition.of(records.record());
    }

    /**
     * Checks that this writer's claim is there, and is the highest. Thread-safe.
     *
     * @return that claim
     * @throws SupersededException if there is a higher one
     */
    Claim requireHighestClaim() throws IOException {
        Claim own = Objects.requireNonNull(claim);
        Claim highest = store.highestClaim().orElse(null);
        if (highest != null && highest.compareTo(own) > 0) {
            // Its writer may still find that it is out of date, and withdraw.
            var unused = Threads.poll(() -> isRivalDecided(own), RIVAL_WAIT, RIVAL_POLL_NS);
            highest = store.highestClaim().orElse(null);
        }
        if (highest == null || highest.compareTo(own) < 0) {
            throw new IOException("it no longer has this pool's claim. Check that the right disk or bucket is attached."
                    + " If it was rolled back, restart the pool. " + NEW_BACKUP);
        }
        if (!highest.equals(own)) {
            throw new SupersededException("another copy of this pool has taken over the backup in " + store.location()
                    + describeWriter(highest) + ". " + OutOfDate.remedyWhileRunning(data));
        }
        return own;
    }

    /** Returns whether a higher claim has an upload, or there is no higher claim any more. */
    private boolean isRivalDecided(Claim own) {
        try {
            return store.logEnd().filter(end -> end.claim().compareTo(own) > 0).isPresent()
                    || store.highestClaim()
                            .filter(highest -> highest.compareTo(own) > 0)
                            .isEmpty();
        } catch (IOException e) {
            return false;
        }
    }

    private String describeWriter(Claim other) {
        try {
            return ", on " + store.writerOf(other);
        } catch (IOException e) {
            return "";
        }
    }

    @Override
    public void close() {
        SafeClose.close(cursor);
        cursor = null;
    }
}
