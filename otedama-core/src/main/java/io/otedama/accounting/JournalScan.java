package io.otedama.accounting;

import io.otedama.spi.BootRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import java.util.function.Consumer;

/** Iterates over the records of a journal, skipping shares. */
public final class JournalScan {
    private JournalScan() {}

    /** @throws io.otedama.error.JournalException if a newer version has written to the journal */
    public static void requireKnownRules(JournalSource journal) {
        LedgerRules rules = new LedgerRules();
        withoutShares(journal, journal.firstSequence(), record -> {
            if (record.type() == RecordType.BOOT) {
                rules.onBoot(BootRecord.of(record));
            }
        });
    }

    /** Visits the records from sequence {@code from} to the end of the journal. */
    public static void withoutShares(JournalSource journal, long from, Consumer<RecordView> action) {
        withoutShares(journal, from, Long.MAX_VALUE, action);
    }

    /**
     * Visits the records from {@code from} to {@code last}, both inclusive. Does not open the journal if the range is
     * empty.
     */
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
