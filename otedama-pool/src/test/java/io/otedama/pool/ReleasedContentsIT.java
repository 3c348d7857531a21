package io.otedama.pool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.OpenBooking;
import io.otedama.accounting.OutsideSend;
import io.otedama.ledger.StateReader;
import io.otedama.spi.EarningsRecord;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.PaidDays;
import io.otedama.spi.ReconciliationRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.StoredUptime;
import io.otedama.spi.WalletListingRecord;
import io.otedama.spi.WalletSendRecord;
import io.otedama.spi.WorkerMarkRecord;
import io.otedama.storage.jdbc.SqliteStore;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.snapshot.FileLedgerStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The directories of release 57e115386 have each format that it was the first to write, so the other tests cover them all. */
class ReleasedContentsIT extends ReleasedDirectories {
    private static final long DAY = LocalDate.of(2027, 1, 4).toEpochDay();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                OPEN_SHEET + "| RECONCILIATION 3, RECONCILIATION 4, WALLET_LISTING 1, listed transaction",
                MARKED_LATE + "| RECONCILIATION 6",
                PLUGIN + "| CONFIG 3, CONFIG 4, RECONCILIATION 5, held credit",
                COLD + "| TRANSFER, OUTFLOW, MATCHED, DISMISSED, REMOVED, RETURNED, COLD_STORAGE",
                EARNINGS + "| EARNINGS 2, former address of hub, former address of big",
                FLEET + "| offline mark, mark with hashrate -1.0"
            })
    void theJournalSnapshotAndStoreHaveTheirFormats(String name, String contents) throws IOException {
        Path data = unpack(name).resolve("pool");
        Set<String> found = new TreeSet<>();
        try (JournalReader journal = JournalReader.open(data.resolve("journal"));
                JournalCursor cursor = journal.readFrom(journal.firstSequence());
                SqliteStore store = SqliteStore.open(data.resolve("store.db"))) {
            while (cursor.next()) {
                describe(cursor.record(), found::add);
            }

            assertThat(found).contains("BOOT 16").contains(contents.split(", "));
            assertThat(lastSnapshot(data).format()).isEqualTo(18);
            assertThat(new StateReader(store.kept().orElseThrow()).getInt()).isEqualTo(3);
        }
    }

    private static void describe(RecordView record, Consumer<String> found) {
        found.accept(record.type() + " " + record.format());
        switch (record.type()) {
            case WALLET_SEND -> found.accept(WalletSendRecord.of(record).kind().name());
            case WALLET_LISTING ->
                WalletListingRecord.of(record).txids().forEach(txid -> found.accept("listed transaction"));
            case RECONCILIATION -> {
                ReconciliationRecord part = ReconciliationRecord.of(record);
                if (part.isHeldCredits() && !part.credits().isEmpty()) {
                    found.accept("held credit");
                }
            }
            case EARNINGS -> {
                EarningsRecord earnings = EarningsRecord.of(record);
                if (!earnings.formerAddress().isEmpty()) {
                    found.accept("former address of " + earnings.upstream());
                }
            }
            case WORKER_MARK -> {
                var mark = WorkerMarkRecord.of(record).mark();
                found.accept(
                        mark.offline()
                                ? "offline mark"
                                : "mark with hashrate " + Double.longBitsToDouble(mark.usualHashrateBits()));
            }
            default -> {}
        }
    }

    @Test
    void aSnapshotHasColdStorageAnOpenOutflowAndAnOpenBooking() throws IOException {
        String outflow = ReleasedTranscript.of(COLD).value("open outflow");

        withLastSnapshot(COLD, ledger -> {
            assertThat(ledger.outsideSends().coldStorage()).isEqualTo(1_000_000_000L);
            assertThat(ledger.outsideSends().sends())
                    .filteredOn(OutsideSend::isUnexplained)
                    .map(send -> send.txid().toString())
                    .containsExactly(outflow);
            assertThat(ledger.outsideSends().bookings())
                    .map(OpenBooking::amount)
                    .containsExactly(7_000L);
        });
    }

    @Test
    void aSnapshotHasAFormerPayoutAddress() throws IOException {
        withLastSnapshot(
                MOVED,
                ledger -> assertThat(ledger.customers().withFormerAddresses())
                        .map(account -> account.name())
                        .containsExactly("alice"));
    }

    @Test
    void theSignersLogHasItsEvents() throws IOException {
        assertThat(unpack(MOVED).resolve("signer/signer.log"))
                .content(UTF_8)
                .contains(" Moved {", " Orphaned {", " Returned {", " Transferred {");
    }

    @Test
    void aStoreHasAReceiptsDays() throws IOException {
        try (SqliteStore store = SqliteStore.open(unpack(EARNINGS).resolve("pool/store.db"))) {
            assertThat(store.query()
                            .statementWithPaidDays(ALICE, 0, Long.MAX_VALUE)
                            .orElseThrow()
                            .lines())
                    .singleElement()
                    .satisfies(line -> assertThat(PaidDays.of(line.event())).contains(new PaidDays(DAY, DAY)));
        }
    }

    @Test
    void aStoreHasUptime() throws IOException {
        try (SqliteStore store = SqliteStore.open(unpack(FLEET).resolve("pool/store.db"))) {
            assertThat(store.query().uptime("alice", DAY, DAY + 1))
                    .containsExactly(new StoredUptime("alice", DAY, 1, 2));
        }
    }

    private void withLastSnapshot(String name, Consumer<Accounting> assertions) throws IOException {
        Path data = unpack(name).resolve("pool");
        try (JournalReader journal = JournalReader.open(data.resolve("journal"));
                Accounting ledger =
                        Accounting.restored(journal, lastSnapshot(data).state())) {
            assertions.accept(ledger);
        }
    }

    private static LedgerSnapshot lastSnapshot(Path data) {
        try (FileLedgerStore snapshots = FileLedgerStore.open(data.resolve("snapshots"))) {
            return snapshots.load(Collections.max(snapshots.sequences()));
        }
    }
}
