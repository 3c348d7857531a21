package io.otedama.offline;

import io.otedama.ledger.LedgerEntry;
import io.otedama.ledger.LedgerPage;
import io.otedama.ledger.LedgerPosition;
import io.otedama.ledger.LedgerPosition.Mark;
import java.util.ArrayList;
import java.util.List;

/**
 * An open ledger feed and its latest entries. It serves any position among those, so that clients near one another share
 * one ledger, and a repeated request costs no replay. Not thread-safe.
 */
public final class FeedWindow implements AutoCloseable {
    /** The number of latest entries that are always kept. */
    static final int KEPT_ENTRIES = 10_000;

    /** The maximum number of journal records read for one page. */
    static final int MAX_RECORDS = 1_000_000;

    private final FeedReader reader;
    private final List<LedgerEntry> entries = new ArrayList<>();

    /** The position before the first kept entry. */
    private LedgerPosition start;

    /** Takes over a reader that has delivered nothing yet. */
    public FeedWindow(FeedReader reader) {
        this.reader = reader;
        this.start = reader.position();
    }

    /** Returns whether the entries after a position are kept or still unread. */
    public boolean contains(LedgerPosition position) {
        Mark mark = position.mark();
        return mark != null && (indexOfExact(position) >= 0 || isPassedRecord(mark));
    }

    /** Returns the index of the entry after a position that is a kept entry or an end of this window; otherwise -1. */
    private int indexOfExact(LedgerPosition position) {
        if (position.equals(start)) {
            return 0;
        }
        if (position.equals(reader.position())) {
            return entries.size();
        }
        for (int i = entries.size(); i > 0; i--) {
            if (entries.get(i - 1).position().equals(position)) {
                return i;
            }
        }
        return -1;
    }

    private boolean isPassedRecord(Mark mark) {
        long first = start.mark() == null && !entries.isEmpty() ? entries.get(0).sequence() : start.sequence();
        return !mark.isOpening()
                && mark.remaining() == 0
                && mark.sequence() > first
                && mark.sequence() < reader.position().sequence();
    }

    private int indexAfter(LedgerPosition position) {
        int index = indexOfExact(position);
        Mark mark = position.mark();
        if (index >= 0 || mark == null) {
            return index;
        }
        reader.verify(mark);
        return (int) entries.stream()
                .takeWhile(entry -> entry.sequence() <= mark.sequence())
                .count();
    }

    /** Returns the page after the position that this window was opened at, or after one that it contains. */
    public LedgerPage read(LedgerPosition after, int limit) {
        int from = indexAfter(after);
        long lastSequence = reader.lastSequence() + MAX_RECORDS;
        while (entries.size() < from + limit) {
            LedgerEntry entry = reader.next(lastSequence);
            if (entry == null) {
                return page(from, entries.size(), reader.position(), !reader.isAtEnd());
            }
            entries.add(entry);
        }
        return page(from, from + limit, entries.get(from + limit - 1).position(), true);
    }

    private LedgerPage page(int from, int to, LedgerPosition position, boolean more) {
        LedgerPage page = new LedgerPage(entries.subList(from, to), position, more);
        if (entries.size() > 2 * KEPT_ENTRIES) {
            List<LedgerEntry> dropped = entries.subList(0, entries.size() - KEPT_ENTRIES);
            start = dropped.get(dropped.size() - 1).position();
            dropped.clear();
        }
        return page;
    }

    /** Returns whether this window's own feed has failed, as opposed to a client's position being wrong. */
    public boolean hasFailed() {
        return reader.hasFailed();
    }

    @Override
    public void close() {
        reader.close();
    }
}
