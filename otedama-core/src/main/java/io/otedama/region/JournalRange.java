package io.otedama.region;

import io.otedama.accounting.BookedServer;
import io.otedama.accounting.RegionBook.OwnRun;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;

/**
 * The records of one run that a message covers. It is empty if {@code last} is {@code first - 1}.
 *
 * @param previousRun the run that ends where this one starts; 0 if there is none
 * @param untilMillis the time of the next record, or the time of sending if there is none yet
 * @param followsGap whether the main pool has asked for earlier records, which the server no longer has or
 *     accepted for another ledger
 * @param isAtEnd whether the journal had no further record
 */
record JournalRange(
        OwnRun run, long previousRun, long first, long last, long untilMillis, boolean followsGap, boolean isAtEnd) {
    JournalRange {
        if (run.id() == 0 || run.firstSequence() < 1 || first < run.firstSequence() || last < first - 1) {
            throw new IllegalArgumentException("records " + first + " to " + last + " are not a range of " + run);
        }
    }

    /** Returns whether it only asks where to continue. Accepting that does not show that records can be booked. */
    boolean isProbe() {
        return last < first && !isAtEnd;
    }

    /** Returns whether everything before this range is booked. */
    boolean continues(BookedServer booked) {
        long position = booked.position(run.id());
        return position > 0
                ? first <= position + 1
                : first == run.firstSequence() && (previousRun == 0 || booked.position(previousRun) >= first - 1);
    }

    /** Returns whether this range starts a run in a journal other than the one that was booked last. */
    boolean replacesJournalOf(BookedServer booked) {
        boolean isSuccessor =
                previousRun == booked.latestRun() && (previousRun == 0 || booked.position(previousRun) == first - 1);
        boolean isNew = booked.position(run.id()) == 0 && booked.latestRun() != run.id();
        return isNew && (run.isRestored() || !isSuccessor);
    }

    void write(StateWriter out) {
        out.putLong(run.id())
                .putLong(run.firstSequence())
                .putBoolean(run.isRestored())
                .putLong(run.mainLedger())
                .putLong(previousRun);
        out.putLong(first)
                .putLong(last)
                .putLong(untilMillis)
                .putBoolean(followsGap)
                .putBoolean(isAtEnd);
    }

    static JournalRange read(StateReader in) {
        OwnRun run = new OwnRun(in.getLong(), in.getLong(), in.getBoolean(), in.getLong());
        return new JournalRange(
                run, in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getBoolean(), in.getBoolean());
    }
}
