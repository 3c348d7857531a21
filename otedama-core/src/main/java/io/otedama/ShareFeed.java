package io.otedama;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.WorkerAccounts;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Work;
import io.otedama.error.JournalException;
import io.otedama.error.LedgerStoreException;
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
    private long position;

    private ShareFeed(JournalSource journal, @Nullable LedgerStore snapshots, long position) {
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
            cursor = journal.readFrom(position + 1);
        } catch (JournalException e) {
            requireHeld();
            throw e;
        }
    }

    /**
     * Closes neither journal nor snapshots, and needs no plug-in of the pool.
     *
     * @param snapshots name the workers from before the journal's first record, and spare reading up to the position; null: there are none
     * @param position what {@link #position()} said last; 0 for all shares that there ever were
     * @throws GapException when records behind the position were deleted
     * @throws JournalException when the journal cannot be read, or ends before the position, as one from a backup may
     */
    public static ShareFeed open(JournalSource journal, @Nullable LedgerStore snapshots, long position) {
        if (position < 0) {
            throw new IllegalArgumentException("a position is 0 or the sequence of a record, found " + position);
        }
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
        if (from <= position) {
            try (JournalCursor before = journal.readWithoutShares(from)) {
                while (before.next() && before.record().sequence() <= position) {
                    learn(before.record());
                }
            }
        }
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
                position = record.sequence();
                if (record.type() == RecordType.SHARE) {
                    share.wrap(record);
                    int worker = share.workerId();
                    return Optional.of(new Share(
                            position,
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
        if (position + 1 < first) {
            throw new GapException(position + 1, first - 1);
        }
    }

    /**
     * The sequence of the last record that was read, of any kind: a feed that is opened with it goes on with the next share. It is the
     * same on every machine of a group.
     */
    public long position() {
        return position;
    }

    @Override
    public void close() {
        cursor.close();
    }

    /**
     * A credited share.
     *
     * @param sequence its place in the journal
     * @param time by the clock of the leading machine, which may step back
     * @param worker the name under which it has logged in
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

    /** The journal has deleted records that a feed has not read. To go on without them, open one at {@link #lastMissing()}. */
    public static final class GapException extends JournalException {
        private static final long serialVersionUID = 1L;

        private final long firstMissing;
        private final long lastMissing;

        private GapException(long firstMissing, long lastMissing) {
            super("records " + firstMissing + " to " + lastMissing
                    + " and the shares among them were deleted from the journal."
                    + " Read them from a backup, or go on without them at position " + lastMissing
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
