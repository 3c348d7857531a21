package io.otedama;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.JournalScan;
import io.otedama.accounting.WorkerAccounts;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Work;
import io.otedama.error.JournalException;
import io.otedama.error.LedgerStoreException;
import io.otedama.internal.SafeClose;
import io.otedama.ledger.AccountTable;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Every credited share, in the order of the journal, for a system of your own. It reads beside a running pool, in any process, and
 * neither slows the pool nor keeps it from deleting. One thread.
 *
 * <pre>{@code
 * JournalReader journal = JournalReader.open(Path.of("data/journal"));
 * try (ShareFeed feed = ShareFeed.open(journal, FileLedgerStore.open(Path.of("data/snapshots")), savedPosition)) {
 *     for (Optional<Share> next = feed.poll(); next.isPresent(); next = feed.poll()) {
 *         save(next.get(), feed.position()); // in one transaction: then each share counts once
 *     }
 * }
 * }</pre>
 */
public final class ShareFeed implements AutoCloseable {
    private final JournalSource journal;
    private final WorkerAccounts workers;
    private final AccountTable accounts;
    private final ShareRecord share = new ShareRecord();
    private final JournalCursor cursor;
    private Position position;

    private ShareFeed(JournalSource journal, @Nullable LedgerStore snapshots, Position position) {
        this.journal = journal;
        this.position = position;
        try (Accounting books = new Accounting(journal)) {
            requireHeld();
            if (snapshots != null) {
                restoreWorkers(books, snapshots);
            }
            workers = books.workers();
            accounts = books.accounts();
            readWorkers(books.lastSequence() + 1);
            cursor = readBehindPosition();
        } catch (JournalException e) {
            requireHeld();
            throw e;
        }
    }

    /**
     * Closes neither journal nor snapshots, and needs no plug-in of the pool.
     *
     * @param snapshots name the workers from before the journal's first record, and spare reading up to the position; null: there are none
     * @param position what {@link #position()} said last; {@code Position.behind(0)} for all shares that there ever were
     * @throws GapException when records behind the position were deleted
     * @throws UnknownPositionException when the journal has another record there
     * @throws JournalException when the journal cannot be read, or does not reach up to the position yet
     */
    public static ShareFeed open(JournalSource journal, @Nullable LedgerStore snapshots, Position position) {
        return new ShareFeed(journal, snapshots, position);
    }

    /** The books forget no worker, so the newest snapshot serves for every position. */
    private static void restoreWorkers(Accounting books, LedgerStore snapshots) {
        for (long sequence : snapshots.sequences()) {
            try {
                books.restoreWorkers(snapshots.load(sequence).state());
                return;
            } catch (LedgerStoreException e) {
                // damaged, or just replaced by the pool: an older one serves too, or the journal alone
            }
        }
    }

    private void readWorkers(long from) {
        if (from < journal.firstSequence()) {
            throw new JournalException("the journal begins at record " + journal.firstSequence()
                    + ", and no snapshot names the workers up to there: give the feed the snapshots of this pool");
        }
        JournalScan.withoutShares(journal, from, position.sequence, this::learn);
    }

    private JournalCursor readBehindPosition() {
        long sequence = position.sequence;
        if (sequence < journal.firstSequence()) { // no record is there to be compared
            return journal.readFrom(sequence + 1);
        }
        JournalCursor records = journal.readFrom(sequence);
        return SafeClose.onFailure(records, () -> {
            if (!records.next()) {
                throw new JournalException("sequence " + sequence + " is not in the journal: it holds "
                        + journal.firstSequence() + " to " + (sequence - 1));
            }
            Position found = Position.of(records.record());
            if (position.epochMillis != 0 && !found.equals(position)) {
                throw new UnknownPositionException(position, found);
            }
            position = found;
            return records;
        });
    }

    private void learn(RecordView record) {
        if (record.type() == RecordType.WORKER) {
            workers.add(record);
        }
    }

    /**
     * The next share that the pool has acknowledged.
     *
     * @return empty when there is none at the moment; ask again later
     * @throws GapException when the pool has deleted what this feed had not read yet
     * @throws JournalException when the journal cannot be read
     */
    public Optional<Share> poll() {
        try {
            while (cursor.next()) {
                RecordView record = cursor.record();
                position = Position.of(record);
                if (record.type() == RecordType.SHARE) {
                    share.wrap(record);
                    int worker = share.workerId();
                    return Optional.of(new Share(
                            record.sequence(),
                            Instant.ofEpochMilli(share.epochMillis()),
                            workers.name(worker),
                            accounts.name(workers.account(worker)),
                            share.difficulty(),
                            share.work(),
                            share.isBlock()));
                }
                learn(record);
            }
            return Optional.empty();
        } catch (JournalException e) {
            requireHeld();
            throw e;
        }
    }

    private void requireHeld() {
        long first = journal.firstSequence();
        if (position.sequence + 1 < first) {
            throw new GapException(position.sequence + 1, first - 1);
        }
    }

    /**
     * The last record that was read, of any kind: a feed that is opened with it goes on with the next share. It is the same on every
     * machine of a group.
     */
    public Position position() {
        return position;
    }

    @Override
    public void close() {
        cursor.close();
    }

    /**
     * A record of the journal; save both numbers. A restored backup gives sequences out again, and the time tells the records apart.
     * Sequence and time of a {@link Share} are a position too.
     *
     * @param epochMillis of the record; 0 when it is not known, and then not compared
     */
    public record Position(long sequence, long epochMillis) {
        public Position {
            if (sequence < 0) {
                throw new IllegalArgumentException("a position is 0 or the sequence of a record, found " + sequence);
            }
        }

        /** For a feed that begins behind this sequence, whatever record has it. */
        public static Position behind(long sequence) {
            return new Position(sequence, 0);
        }

        private static Position of(RecordView record) {
            return new Position(record.sequence(), record.epochMillis());
        }
    }

    /**
     * A credited share.
     *
     * @param sequence its place in the journal
     * @param time by the clock of the leading machine, which may step back
     * @param worker as {@link io.otedama.payout.CreditedShare#worker()}
     * @param account whom it was credited to, even if that account was joined to another one later
     * @param work expected hashes
     */
    public record Share(
            long sequence,
            Instant time,
            String worker,
            String account,
            Difficulty difficulty,
            Work work,
            boolean isBlock) {}

    /**
     * The journal has another record at a position: it has lost shares that the feed gave, or is another pool's. To go on, try the saved
     * shares as positions, newest first. The books lack those that are refused.
     */
    public static final class UnknownPositionException extends JournalException {
        private static final long serialVersionUID = 1L;

        private UnknownPositionException(Position saved, Position found) {
            super("record " + saved.sequence + " is of " + Instant.ofEpochMilli(found.epochMillis) + ", not of "
                    + Instant.ofEpochMilli(saved.epochMillis)
                    + ": the journal was restored from a backup, has lost its end, or is another pool's."
                    + " Go on from the last saved share whose sequence and time are not refused");
        }
    }

    /** The journal has deleted records that a feed has not read. To go on without them, open one behind {@link #lastMissing()}. */
    public static final class GapException extends JournalException {
        private static final long serialVersionUID = 1L;

        private final long firstMissing;
        private final long lastMissing;

        private GapException(long firstMissing, long lastMissing) {
            super("records " + firstMissing + " to " + lastMissing
                    + " and the shares among them were deleted from the journal."
                    + " Read them from a backup, or go on without them behind sequence " + lastMissing
                    + "; a greater journal.days keeps them longer");
            this.firstMissing = firstMissing;
            this.lastMissing = lastMissing;
        }

        /** Sequence of the first record that is gone. */
        public long firstMissing() {
            return firstMissing;
        }

        /** Sequence of the last record that is gone. */
        public long lastMissing() {
            return lastMissing;
        }
    }
}
