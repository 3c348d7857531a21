package io.otedama.watch.outcome;

import io.otedama.accounting.Accounting;
import io.otedama.coin.OfflineReplay;
import io.otedama.coin.PastLedger;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.ledger.Bucket;
import io.otedama.spi.EntryEvent;
import io.otedama.spi.EntryKind;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordView;
import io.otedama.spi.StatementLine;
import io.otedama.spi.StoredEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Recomputes recent credits from the newest snapshot before them, or from as far back as the journal reaches. */
record ReplayedHistory(PastLedger past) implements CreditHistory {
    @Override
    public Optional<Map<String, List<StatementLine>>> since(Set<String> accounts, long fromMillis, long sequence) {
        Collector collector = new Collector(accounts, fromMillis);
        try {
            new OfflineReplay(past.journal(), past.snapshots())
                    .observeFromBefore(accounting -> mayIncludeRecordsSince(accounting, fromMillis), collector)
                    .close();
        } catch (JournalException e) {
            return Optional.of(Map.of()); // The records have been deleted, as soon happens with an in-memory journal.
        }
        return Optional.of(collector.lines);
    }

    /** Returns whether a snapshot's ledger may include records from this time on. */
    private boolean mayIncludeRecordsSince(Accounting snapshot, long fromMillis) {
        try (JournalCursor cursor = past.journal().readFrom(snapshot.lastSequence() + 1)) {
            return !cursor.next() || cursor.record().epochMillis() >= fromMillis;
        }
    }

    private static final class Collector implements OfflineReplay.Observer {
        private final Map<String, List<StatementLine>> lines = new HashMap<>();
        private final long fromMillis;
        private boolean started;

        Collector(Set<String> accounts, long fromMillis) {
            this.fromMillis = fromMillis;
            accounts.forEach(account -> lines.put(account, new ArrayList<>()));
        }

        @Override
        public void afterRecord(Accounting accounting, RecordView record, List<StoredEntry> entries) {
            if (Thread.currentThread().isInterrupted()) {
                throw new PoolException("the pool is stopping");
            }
            if (!started) {
                started = true;
                creditOpeningBalances(accounting, record);
            }
            if (record.epochMillis() >= fromMillis) {
                entries.forEach(
                        entry -> entry.amounts().forEach((account, amount) -> add(account, entry.event(), amount)));
            }
        }

        /**
         * Treats the snapshot's balances as new credits, because they may have been credited just before it was taken.
         */
        private void creditOpeningBalances(Accounting accounting, RecordView first) {
            EntryEvent opening = new EntryEvent(first.epochMillis(), first.sequence(), EntryKind.CORRECTION, "", 0, "");
            for (String name : lines.keySet()) {
                int account = accounting.accounts().find(name);
                if (account >= 0) {
                    add(
                            name,
                            opening,
                            accounting.ledger().balance(account, Bucket.PAYABLE)
                                    + accounting.ledger().balance(account, Bucket.PAYING));
                }
            }
        }

        private void add(String account, EntryEvent event, long amount) {
            List<StatementLine> accountLines = lines.get(account);
            if (accountLines != null) {
                accountLines.add(new StatementLine(event, amount));
            }
        }
    }
}
