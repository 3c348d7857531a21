package io.otedama.storage.growth;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.LedgerAudit;
import io.otedama.StoreAudit;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.ShareRecord;
import io.otedama.storage.jdbc.SqliteStore;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.snapshot.FileLedgerStore;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tags.MANUAL)
@Tag(Tags.GROWTH)
class SteadyPoolCheck {
    private static final int MINERS = 2;
    private static final int[] DAYS = {1, 5, 40};
    private static final long START_MILLIS = 1_700_006_400_000L;

    @Test
    void snapshotsAndStoreMatchFullJournalReplay(@TempDir Path data) throws Exception {
        SteadyPool pool = new SteadyPool(data, MINERS, START_MILLIS);
        for (int days : DAYS) {
            pool.growTo(days);
            try (JournalReader journal = JournalReader.open(data.resolve("journal"));
                    FileLedgerStore snapshots = FileLedgerStore.open(data.resolve("snapshots"))) {
                List<String> notes = new ArrayList<>();
                LedgerAudit audit = LedgerAudit.run(journal, snapshots, sequence -> {}, notes::add);
                assertThat(notes).isEmpty();
                assertThat(audit.compared()).hasSameSizeAs(snapshots.sequences());
                assertThat(audit.ledger().blocks()).hasSize(days);
                assertThat(audit.ledger().confirmedPayments()).isEqualTo(days);
                try (SqliteStore store = SqliteStore.openSnapshot(data.resolve("store.db"))) {
                    assertThat(StoreAudit.of(store).sequence()).isEqualTo(journal.lastSequence());
                    assertThat(StoreAudit.firstDifference(journal, store, sequence -> {}))
                            .isEmpty();
                }
            }
        }
    }

    @Test
    void archivesContainRecordsOfTheirDay(@TempDir Path data) throws Exception {
        new SteadyPool(data, MINERS, START_MILLIS).growTo(2);
        SteadyJournal written = new SteadyJournal(MINERS, START_MILLIS);
        written.endAt(2, 0);
        try (JournalReader journal = JournalReader.open(data.resolve("journal"));
                JournalCursor found = journal.readFrom(1);
                JournalCursor expected = written.readFrom(1)) {
            while (expected.next()) {
                assertThat(found.next()).isTrue();
                assertThat(text(found)).isEqualTo(text(expected));
            }
            assertThat(found.next()).isFalse();
        }
    }

    private static String text(JournalCursor cursor) {
        ShareRecord share = new ShareRecord();
        share.wrap(cursor.record());
        String head = share.sequence() + " " + share.type() + " " + share.epochMillis() + " " + share.length();
        return share.length() == ShareRecord.BYTES ? head + " " + share.jobNumber() + " " + share.workerId() : head;
    }
}
