package io.otedama.pool.backup;

import io.otedama.chain.Hash256;
import io.otedama.error.ConfigurationException;
import io.otedama.error.JournalException;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.internal.WholeFile;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.security.RepeatLog;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.StorePosition;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Notes a recent record of an application's journal in the data directory, by which the next start recognises an empty, older
 * or foreign journal. It follows a running pool, because a journal is most likely to be replaced after a crash. Thread-safe.
 */
final class PositionFile implements AutoCloseable {
    private static final Log LOG = Log.of(PositionFile.class);
    private static final long INTERVAL_MS = 1_000;
    private static final long CLOSE_WAIT_MS = 3_000;

    private final ShareJournal journal;
    private final Path data;
    private final RepeatLog failures = new RepeatLog(LOG);
    private final ScheduledExecutorService scheduler = Threads.scheduler("otedama-journal-position");
    private volatile boolean isFollowing;
    private volatile long notedSequence;

    PositionFile(ShareJournal journal, Path data) {
        this.journal = journal;
        this.data = data;
    }

    /** @throws ConfigurationException if the journal lacks the noted record */
    static void check(ShareJournal journal, Path data) throws IOException {
        Path file = DataDirectory.CUSTOM_JOURNAL_POSITION.in(data);
        if (!Files.exists(file)) {
            return;
        }
        StorePosition noted = readPosition(file);
        if (noted.sequence() >= journal.firstSequence() && !JournalPositions.contains(journal, noted)) {
            throw new ConfigurationException(
                    "journal",
                    "is empty, out of date or another pool's: it lacks record " + noted.sequence() + " of the pool in "
                            + data,
                    "Pass that pool's journal. If it is lost, call restore() with a new data directory. Without a"
                            + " continuous backup, start an old copy in a new data directory, and return its last sequence from"
                            + " restoredSequence()");
        }
    }

    private static StorePosition readPosition(Path file) throws IOException {
        String[] lines = Files.readString(file, StandardCharsets.ISO_8859_1).split("\n", -1);
        try {
            return new StorePosition(Long.parseLong(lines[0]), Hash256.ofDisplay(lines.length > 1 ? lines[1] : ""));
        } catch (IllegalArgumentException e) {
            throw new JournalException(
                    file + " is damaged; make sure that the journal is this pool's, and delete the file", e);
        }
    }

    /** Ties the directory to the journal's last record: its sequence and its digest, on a line each. */
    static void write(ShareJournal journal, Path data) throws IOException {
        StorePosition last = JournalPositions.of(journal, journal.durableSequence());
        journal.force(); // A power loss must not leave the note ahead of the journal.
        new NioDisk(DataDirectory.CUSTOM_JOURNAL.in(data)).makeDirectory();
        WholeFile.write(
                DataDirectory.CUSTOM_JOURNAL_POSITION.in(data),
                (last.sequence() + "\n" + last.digest() + "\n").getBytes(StandardCharsets.US_ASCII));
    }

    /** Notes the journal's last record now, and from then on in the background. Only the journal's writer calls it. */
    void follow() {
        if (!isFollowing) {
            isFollowing = true;
            update();
            var unused =
                    scheduler.scheduleWithFixedDelay(this::update, INTERVAL_MS, INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
    }

    private void update() {
        try {
            long sequence = journal.durableSequence();
            if (sequence > notedSequence) {
                write(journal, data);
                notedSequence = sequence;
            }
        } catch (IOException | RuntimeException e) { // A flush that throws would count as rolled back.
            failures.warn(
                    "write",
                    "Failed to write " + DataDirectory.CUSTOM_JOURNAL_POSITION.in(data)
                            + ", so the next start may not notice a wrong journal: " + e);
        }
    }

    @Override
    public void close() {
        if (Threads.shutdownOrInterrupt(scheduler, CLOSE_WAIT_MS) && isFollowing) {
            update();
        }
    }
}
