package io.otedama.pool.testkit;

import io.otedama.LedgerFeed;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedJournal;
import io.otedama.chain.Hash256;
import io.otedama.history.StoreProjection;
import io.otedama.ledger.LedgerEntry;
import io.otedama.ledger.LedgerPosition;
import io.otedama.offline.StoredCoins;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.StoreBatch;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.snapshot.FileLedgerStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Summarises what the journals in a directory replay to, coin by coin. It uses no test library, so that it also runs on the
 * jar of a release; see first-data/README.md.
 */
public final class ReplaySummary {
    private final List<String> lines = new ArrayList<>();

    private ReplaySummary() {}

    public static void main(String[] directories) throws IOException {
        for (String directory : directories) {
            of(Path.of(directory).toAbsolutePath()).forEach(System.out::println);
        }
    }

    /** Returns lines that each begin with the path of a journal, from the directory's own name on. */
    public static List<String> of(Path root) throws IOException {
        ReplaySummary summary = new ReplaySummary();
        try (Stream<Path> files = Files.walk(root)) {
            files.filter(file -> file.endsWith("journal") && !file.startsWith(root.resolve("encrypted")))
                    .sorted()
                    .forEach(journal -> summary.addJournal(
                            root.getParent().relativize(journal).toString(), journal));
        }
        return summary.lines;
    }

    private void addJournal(String name, Path directory) {
        try (JournalReader journal = JournalReader.open(directory)) {
            LedgerStore snapshots = FileLedgerStore.open(directory.resolveSibling("snapshots"));
            addCoin(name, journal);
            StoredCoins.mergedTickers(journal, snapshots, chain -> lines.add(name + " unknown chain " + chain))
                    .forEach(
                            (chain, ticker) -> addCoin(name + ":" + ticker, new MergedJournal(journal, chain, ticker)));
        }
    }

    private void addCoin(String name, JournalSource journal) {
        List<Hash256> states = new ArrayList<>();
        List<Hash256> restoredStates = new ArrayList<>();
        StoreProjection projection = new StoreProjection(journal);
        try (Accounting accounting = projection.accounting();
                JournalCursor cursor = journal.readFrom(journal.firstSequence())) {
            while (cursor.next()) {
                projection.apply(cursor.record());
                states.add(LedgerSnapshot.digest(accounting.state()));
                try (Accounting restored = Accounting.restored(journal, accounting.state())) {
                    restoredStates.add(LedgerSnapshot.digest(restored.state()));
                }
            }
            StoreBatch rows = projection.take();
            lines.add(name + " states=" + summary(states) + " restored=" + summary(restoredStates));
            lines.add(name + " statements=" + summary(statements(rows)) + " transfers=" + summary(rows.transfers()));
        }
        try (LedgerFeed feed = LedgerFeed.open(journal, null, LedgerPosition.parse("start"))) {
            List<LedgerEntry> entries = Stream.generate(feed::poll)
                    .takeWhile(Optional::isPresent)
                    .flatMap(Optional::stream)
                    .toList();
            lines.add(name + " feed=" + summary(entries) + " end=" + feed.position());
        }
    }

    private static List<String> statements(StoreBatch rows) {
        return rows.entries().stream()
                .map(entry -> entry.event() + " " + new TreeMap<>(entry.amounts()) + new TreeMap<>(entry.fees()))
                .toList();
    }

    /** Returns the number of values, and a digest of all their fields. */
    private static String summary(List<?> values) {
        Hash256 digest = LedgerSnapshot.digest(values.toString().getBytes(StandardCharsets.UTF_8));
        return values.size() + "/" + digest.toString().substring(0, 16);
    }
}
