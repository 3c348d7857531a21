package io.otedama.offline;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedJournal;
import io.otedama.chain.Hash256;
import io.otedama.error.FeedPositionException;
import io.otedama.error.JournalException;
import io.otedama.history.FeedEntries;
import io.otedama.history.LastRecord;
import io.otedama.internal.SafeClose;
import io.otedama.ledger.LedgerEntry;
import io.otedama.ledger.LedgerPosition;
import io.otedama.ledger.LedgerPosition.Mark;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.RecordView;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Produces the entries of a ledger feed by applying the journal to a private ledger. It starts at a snapshot and first
 * replays, without entries, up to the position that it resumes from. The caller limits how many records each call
 * reads, so that neither this replay nor a long run of shares blocks a request. Not thread-safe.
 */
public final class FeedReader implements AutoCloseable {
    private final JournalSource journal;
    private final FeedEntries postings = new FeedEntries();
    private final Accounting accounting;
    private final JournalCursor cursor;
    private final LastRecord last = new LastRecord();
    private final Deque<LedgerEntry> pending = new ArrayDeque<>();

    /** The position to resume from, until the replay has reached it. */
    private @Nullable Mark target;

    /** Null if the position is the end of the last record, which is hashed only on demand. */
    private @Nullable LedgerPosition position;

    private boolean isAtEnd;

    /** A record may be half applied after a failure, so continuing would lose entries. */
    private @Nullable RuntimeException failure;

    /** @throws JournalException if the feed cannot start; later calls may also find the position unusable */
    public FeedReader(JournalSource journal, @Nullable LedgerStore snapshots, LedgerPosition after) {
        this.journal = journal;
        this.position = after;
        this.target = after.mark();
        LedgerSnapshot snapshot = FeedStart.snapshot(journal, snapshots, after);
        accounting = new Accounting(journal, postings);
        cursor = SafeClose.onFailure(accounting, () -> {
            if (snapshot != null) {
                startAt(snapshot);
            }
            return journal.readFrom(snapshot == null ? journal.firstSequence() : snapshot.sequence() + 1);
        });
    }

    private void startAt(LedgerSnapshot snapshot) {
        accounting.restore(snapshot.state());
        postings.discard();
        long sequence = snapshot.sequence();
        try (JournalCursor records = journal.readFrom(Math.max(sequence, journal.firstSequence()))) {
            if (records.next()) {
                last.set(records.record());
            }
        }
        Mark mark = target;
        if (mark == null) {
            pending.addAll(
                    FeedEntries.opening(accounting, endOfOpening(last.get().epochMillis())));
        } else if (mark.sequence() == sequence) {
            arriveAt(mark);
        }
    }

    /** Replays up to the position that the feed resumes from, however long that takes. */
    public void resume() {
        Mark mark = target;
        if (mark != null) {
            readUpTo(mark.sequence());
        }
    }

    /**
     * Returns the next entry; null if there is none in the backed-up records up to the given one.
     *
     * @throws FeedPositionException if the position is unusable, or unread records were pruned
     */
    public @Nullable LedgerEntry next(long lastSequence) {
        readUpTo(lastSequence);
        LedgerEntry entry = pending.poll();
        if (entry != null) {
            position = entry.position();
        }
        return entry;
    }

    private void readUpTo(long lastSequence) {
        if (failure != null) {
            throw failure;
        }
        isAtEnd = false;
        try {
            long backedUp = pending.isEmpty() ? journal.backup().backedUpSequence() : 0;
            while (pending.isEmpty() && accounting.lastSequence() < lastSequence && !isAtEnd) {
                // Applications pay from the entries, so a restore must not be able to take one back.
                isAtEnd = (target == null && accounting.lastSequence() >= backedUp) || !cursor.next();
                if (!isAtEnd) {
                    apply(cursor.record());
                }
            }
            if (isAtEnd && target != null) {
                throw beyondEnd(target);
            }
        } catch (RuntimeException e) {
            failure = e instanceof JournalException && isOvertakenByPruning()
                    ? FeedStart.pruned(accounting.lastSequence(), journal)
                    : e;
            throw failure;
        }
    }

    private boolean isOvertakenByPruning() {
        return Math.min(accounting.lastSequence() + 1, accounting.retainFrom()) < journal.firstSequence();
    }

    private void apply(RecordView record) {
        accounting.apply(record);
        Mark mark = target;
        if (mark != null) {
            replay(record, mark);
            return;
        }
        if (postings.hasPostings()) {
            LedgerPosition before = position();
            last.set(record);
            pending.addAll(postings.take(record, accounting, end(last)));
            position = pending.isEmpty() ? null : before;
        } else {
            last.set(record);
            position = null;
        }
    }

    private void replay(RecordView record, Mark mark) {
        last.set(record);
        if (record.sequence() == mark.sequence()) {
            arriveAt(mark);
        } else if (postings.hasPostings()) {
            postings.discard();
        }
    }

    /** Verifies the position that the replay has reached, and queues the entries that follow it within its record. */
    private void arriveAt(Mark mark) {
        Mark end = mark.isOpening() ? endOfOpening(mark.epochMillis()) : end(last);
        requireSame(mark, end);
        List<LedgerEntry> entries =
                mark.isOpening() ? FeedEntries.opening(accounting, end) : postings.take(last.get(), accounting, end);
        postings.discard();
        if (mark.remaining() > entries.size()) {
            throw diverged("record " + mark.sequence() + " has only " + entries.size() + " entries");
        }
        pending.addAll(entries.subList(entries.size() - mark.remaining(), entries.size()));
        target = null;
    }

    /**
     * Verifies the end of a record that this reader has passed.
     *
     * @throws FeedPositionException if the journal has a different record there
     */
    void verify(Mark mark) {
        if (mark.sequence() < journal.firstSequence()) {
            throw FeedStart.pruned(mark.sequence(), journal);
        }
        LastRecord found = new LastRecord();
        try (JournalCursor records = journal.readFrom(mark.sequence())) {
            if (records.next()) {
                found.set(records.record());
            }
        }
        requireSame(mark, end(found));
    }

    private static void requireSame(Mark saved, Mark found) {
        if (!saved.before(0).equals(found)) {
            throw diverged("record " + saved.sequence() + " is not the one of "
                    + Instant.ofEpochMilli(saved.epochMillis()) + " that the feed has read");
        }
    }

    /**
     * Explains a position after the journal's end. A replica that lags has only older records, whereas a pool that has
     * lost records writes newer ones in their place as soon as it starts.
     */
    private JournalException beyondEnd(Mark mark) {
        String problem = "the position is at record " + mark.sequence() + ", but the journal ends with record "
                + accounting.lastSequence();
        return journal.restoredSequence() > 0 || last.get().epochMillis() >= mark.epochMillis()
                ? diverged(problem)
                : new JournalException(
                        problem + ". This copy of the journal is behind: try again later, or read from the leader");
    }

    private static FeedPositionException diverged(String problem) {
        return new FeedPositionException(
                FeedPositionException.Reason.DIVERGED,
                problem + ": the journal was restored from a backup, lost its last records, or belongs to another"
                        + " pool or coin");
    }

    /** Opening balances are identified by the ledger itself, because the record of a snapshot may have been pruned. */
    private Mark endOfOpening(long epochMillis) {
        long digest = fingerprint(accounting.digest());
        return new Mark(true, accounting.lastSequence(), 0, epochMillis, digest);
    }

    private Mark end(LastRecord record) {
        RecordView view = record.get();
        return new Mark(
                false,
                view.sequence(),
                0,
                view.epochMillis(),
                fingerprint(record.position().digest()));
    }

    /** Abbreviates a digest, differently for each coin, because most records are the same in all their journals. */
    private long fingerprint(Hash256 digest) {
        long coin = journal instanceof MergedJournal merged ? merged.chain().hashCode() : 0;
        return ByteBuffer.wrap(digest.toBytes()).getLong() ^ coin;
    }

    /** Returns the position after everything that was delivered or had no entries. */
    public LedgerPosition position() {
        LedgerPosition current = position == null ? end(last).toPosition() : position;
        position = current;
        return current;
    }

    /** Returns the last record applied, which is before the position while the reader is still resuming. */
    long lastSequence() {
        return accounting.lastSequence();
    }

    /** Returns whether the last call of {@link #next} found no further durable record. */
    boolean isAtEnd() {
        return isAtEnd;
    }

    boolean hasFailed() {
        return failure != null;
    }

    @Override
    public void close() {
        SafeClose.close(cursor);
        accounting.close();
    }
}
