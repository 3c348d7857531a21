package io.otedama.offline;

import io.otedama.accounting.Accounting;
import io.otedama.coin.OfflineReplay;
import io.otedama.ledger.Bucket;
import io.otedama.spi.EntryEvent;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.RecordView;
import io.otedama.spi.Statement;
import io.otedama.spi.StatementLine;
import io.otedama.spi.StoredEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Builds account statements by replaying a journal. */
public final class AccountStatements {
    private AccountStatements() {}

    /** Returns an account's statement for a period; empty if there is no such account. */
    public static Optional<Statement> replay(
            JournalSource journal,
            @Nullable LedgerStore snapshots,
            String account,
            long fromMillis,
            long toMillis,
            LongConsumer progress) {
        Lines lines = new Lines(account, fromMillis);
        try (Accounting accounting = new OfflineReplay(journal, snapshots, progress, note -> {}).observe(lines)) {
            int id = accounting.accounts().find(account);
            if (id < 0) {
                return Optional.empty();
            }
            long balance = accounting.ledger().balance(id, Bucket.PAYABLE)
                    + accounting.ledger().balance(id, Bucket.PAYING);
            List<StatementLine> since = lines.transfers.addPartsTo(lines.list());
            return Optional.of(new Statement(
                    account,
                    fromMillis,
                    toMillis,
                    lines.isComplete(),
                    since.stream().mapToLong(StatementLine::change).reduce(balance, Math::subtractExact),
                    since.stream()
                            .filter(line -> line.event().epochMillis() < toMillis)
                            .toList()));
        }
    }

    /** Collects one account's lines from the start of the period to the end of the journal. */
    private static final class Lines implements OfflineReplay.Observer {
        private final String account;
        private final long fromMillis;
        private final Map<EntryEvent, StoredEntry> own = new TreeMap<>(EntryEvent.ORDER);
        private final ReplayedTransfers transfers;
        private long firstSequence;
        private long firstMillis = Long.MAX_VALUE;

        private Lines(String account, long fromMillis) {
            this.account = account;
            this.fromMillis = fromMillis;
            this.transfers = new ReplayedTransfers(account);
        }

        @Override
        public void afterRecord(Accounting accounting, RecordView record, List<StoredEntry> entries) {
            if (firstSequence == 0) {
                firstSequence = record.sequence();
                firstMillis = record.epochMillis();
            }
            transfers.afterRecord(accounting, record, entries);
            for (StoredEntry entry : entries) {
                // Entries without this account count too, so that an hour's share credits keep their first event, as in
                // a query store
                if (entry.event().epochMillis() >= fromMillis) {
                    own.merge(
                            entry.event(),
                            new StoredEntry(entry.event(), ofAccount(entry.amounts()), ofAccount(entry.fees())),
                            StoredEntry::plus);
                }
            }
        }

        private Map<String, Long> ofAccount(Map<String, Long> amounts) {
            Long amount = amounts.get(account);
            return amount == null ? Map.of() : Map.of(account, amount);
        }

        private boolean isComplete() {
            return firstSequence == 1 || firstMillis < fromMillis;
        }

        private List<StatementLine> list() {
            return own.values().stream()
                    .flatMap(entry -> entry.lineOf(account).stream())
                    .toList();
        }
    }
}
