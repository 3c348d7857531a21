package io.otedama.accounting;

import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import java.util.function.Consumer;

/** Iterates over the records of a journal, skipping shares. */
public final class JournalScan {
    private JournalScan() {}

    /** From that record up to the journal's end. */
    public static void withoutShares(JournalSource journal, long from, Consumer<RecordView> action) {
        withoutShares(journal, from, Long.MAX_VALUE, action);
    }

    /** From one record to another, both inclusive; nothing is opened when there are none between them. */
    public static void withoutShares(JournalSource journal, long from, long last, Consumer<RecordView> action) {
        if (from <= last) {
            try (JournalCursor cursor = journal.readWithoutShares(from)) {
                while (cursor.next() && cursor.record().sequence() <= last) {
                    action.accept(cursor.record());
                }
            }
        }
    }
}
