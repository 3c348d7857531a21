package io.otedama.pool.backup;

import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.StorePosition;

/** Looks up single records of a journal. */
final class JournalPositions {
    private JournalPositions() {}

    /** Returns the position of a record; {@link StorePosition#NONE} if the journal ends before it. */
    static StorePosition of(JournalSource journal, long sequence) {
        try (JournalCursor records = journal.readFrom(sequence)) {
            return records.next() ? StorePosition.of(records.record()) : StorePosition.NONE;
        }
    }

    /** Returns whether the journal has this very record. */
    static boolean contains(ShareJournal journal, StorePosition position) {
        return contains(journal, journal.durableSequence(), position);
    }

    /** @param last the journal's last record */
    static boolean contains(JournalSource journal, long last, StorePosition position) {
        return position.sequence() >= journal.firstSequence()
                && position.sequence() <= last
                && of(journal, position.sequence()).equals(position);
    }
}
