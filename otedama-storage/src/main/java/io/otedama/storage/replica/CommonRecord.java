package io.otedama.storage.replica;

import io.otedama.error.JournalException;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareJournal;

/** A journal is continued with another member's records only when both have the last record that is here: else it is of another pool. */
final class CommonRecord {
    private CommonRecord() {}

    /**
     * @param last of the journal; 0 when it has none, which goes with everything
     * @param theirs the other's records from there on
     * @throws JournalException when they differ there, or the other one has no such record
     */
    static void require(ShareJournal journal, long last, BatchEntry theirs) {
        if (last > 0 && !isCommon(journal, last, theirs)) {
            throw new JournalException("record " + last
                    + " of this machine's journal is not that of the group: move the journal away, and join again");
        }
    }

    /**
     * Whether the other one has another record in the place of this one, or ends before. False when either has dropped it.
     *
     * @param theirs the other's records from there on
     */
    static boolean isLost(ShareJournal journal, long sequence, BatchEntry theirs) {

        return sequence >= Math.max(1, journal.firstSequence())
                && (theirs.isBegin() || (theirs.find(sequence) != null && !isCommon(journal, sequence, theirs)));
    }

    private static boolean isCommon(ShareJournal journal, long sequence, BatchEntry theirs) {
        RecordView other = theirs.find(sequence);
        try (JournalCursor own = journal.readFrom(sequence)) {
            return own.next() && other != null && isSame(own.record(), other);
        }
    }

    /** An archive may have cut a hash. */
    private static boolean isSame(RecordView one, RecordView other) {
        return one.sequence() == other.sequence()
                && one.type() == other.type()
                && one.length() == other.length()
                && one.epochMillis() == other.epochMillis();
    }
}
