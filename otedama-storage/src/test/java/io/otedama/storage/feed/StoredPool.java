package io.otedama.storage.feed;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.LedgerFeed;
import io.otedama.OfflineLedger;
import io.otedama.accounting.Accounting;
import io.otedama.ledger.LedgerEntry;
import io.otedama.ledger.LedgerPosition;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.storage.jdbc.RandomJournal;
import io.otedama.storage.journal.Durability;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.snapshot.FileLedgerStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The journal and snapshots on disk of a random pool with customers. Pools with the same seed have the same history. */
final class StoredPool implements AutoCloseable {
    static final String PPS = "pps:fee=200,reserve=9000000000";

    final RandomJournal source;
    final FileJournal journal;
    final FileLedgerStore snapshots;
    private long jobs;

    StoredPool(Path directory, long seed, String terms) {
        source = RandomJournal.withCustomers(seed, terms);
        journal = FileJournal.open(
                directory.resolve("journal"),
                JournalConfig.defaults()
                        .withSegmentBytes(JournalConfig.MIN_SEGMENT_BYTES * 2)
                        .withPreallocationBytes(JournalConfig.MIN_PREALLOCATION_BYTES)
                        .withDurability(Durability.OPERATING_SYSTEM));
        snapshots = FileLedgerStore.open(directory.resolve("snapshots"));
    }

    /** Adds about a hundred records per round. */
    void run(int rounds) {
        for (int round = 0; round < rounds; round++) {
            source.grow(100);
            source.appendJob(++jobs);
            store();
        }
    }

    /** Writes the new records of the source to disk. */
    void store() {
        try (JournalCursor records = source.journal.readFrom(journal.durableSequence() + 1)) {
            while (records.next()) {
                if (journal.append(records.record()) % 20 == 0) {
                    journal.flush();
                }
            }
        }
        journal.flush();
    }

    /** Takes a snapshot, and returns its sequence. */
    long snapshot() {
        try (Accounting ledger = new Accounting(source.journal);
                JournalCursor records = source.journal.readFrom(1)) {
            while (records.next()) {
                ledger.apply(records.record());
            }
            long last = ledger.lastSequence();
            byte[] state = ledger.state();
            snapshots.save(new LedgerSnapshot(
                    last,
                    ledger.stateFormat(),
                    ledger.poolName(),
                    ledger.genesis(),
                    LedgerSnapshot.digest(state),
                    last,
                    Math.min(last, ledger.retainFrom()),
                    state));
            return last;
        }
    }

    void prune(long before) {
        journal.retain(before);
        journal.deleteBefore(before);
        assertThat(journal.firstSequence()).isGreaterThan(1);
    }

    LedgerFeed feed(LedgerPosition after) {
        return LedgerFeed.open(journal, snapshots, LedgerPosition.parse(after.toString()));
    }

    List<LedgerEntry> entriesAfter(LedgerPosition position) {
        try (LedgerFeed feed = feed(position)) {
            return drain(feed);
        }
    }

    static List<LedgerEntry> drain(LedgerFeed feed) {
        return Stream.generate(feed::poll)
                .takeWhile(Optional::isPresent)
                .map(Optional::orElseThrow)
                .toList();
    }

    /** Returns the ledger's four balances of every account that has any. */
    Map<String, List<Long>> balances() {
        Map<String, List<Long>> balances = new TreeMap<>();
        OfflineLedger.replay(source.journal, sequence -> {})
                .balances()
                .forEach(b -> balances.put(b.account(), List.of(b.immature(), b.payable(), b.paying(), b.paid())));
        return withoutZeros(balances);
    }

    /** Returns the balances that the entries add up to. */
    static Map<String, List<Long>> sum(List<LedgerEntry> entries) {
        Map<String, List<Long>> balances = new TreeMap<>();
        entries.forEach(entry -> balances.merge(
                entry.account(),
                List.of(entry.immature(), entry.payable(), entry.paying(), entry.paid()),
                (a, b) -> IntStream.range(0, a.size())
                        .mapToObj(i -> a.get(i) + b.get(i))
                        .toList()));
        return withoutZeros(balances);
    }

    private static Map<String, List<Long>> withoutZeros(Map<String, List<Long>> balances) {
        balances.values().removeIf(List.of(0L, 0L, 0L, 0L)::equals);
        return balances;
    }

    @Override
    public void close() {
        journal.close();
        snapshots.close();
    }
}
