package io.otedama.pool.data;

import io.otedama.OfflineLedger;
import io.otedama.error.ConfigurationException;
import io.otedama.error.StoreException;
import io.otedama.internal.Timeline;
import io.otedama.pool.store.CoinStore;
import io.otedama.pool.store.StoreOption;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.PoolQuery;
import io.otedama.storage.journal.JournalReader;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The base of commands that print a period of the ledger, from the query store if possible. */
abstract class LedgerHistoryCommand extends LedgerDataCommand {
    /** A busy pool writes its shares to the query store only every few seconds, however many they are. */
    private static final long MAX_STORE_LAG_MS = 60_000;

    @Option(names = "--csv", description = "Prints CSV for a spreadsheet.")
    private boolean csv;

    @Mixin
    private final StoreOption store = new StoreOption();

    final void requireOneFormat() {
        if (csv && isJson()) {
            throw new ConfigurationException("--csv", "cannot be combined with --json", "Use one of them");
        }
    }

    /**
     * Reads from the query store if possible. That avoids replaying the whole journal, and the store
     * still has the lines of deleted records.
     */
    final <T> Optional<T> readFromStore(
            JournalReader journal, long sequence, Function<PoolQuery, Optional<T>> read, Predicate<T> isComplete) {
        CoinStore coinStore = store.resolve(location()).ofCoin(coin());
        try {
            if (!coinStore.exists()) {
                return Optional.empty();
            }
            return coinStore.query(query -> isCurrent(query.position().sequence(), journal, sequence)
                    ? read.apply(query).filter(found -> isComplete.test(found) || journal.firstSequence() > 1)
                    : withoutStore("it is not up to date"));
        } catch (StoreException | IllegalArgumentException e) {
            return withoutStore(String.valueOf(e.getMessage()));
        }
    }

    private <T> Optional<T> withoutStore(String reason) {
        output().note("replaying the journal instead of using the query store: " + reason);
        return Optional.empty();
    }

    /**
     * Returns whether the store is up to date. The store of a running pool is always slightly behind or ahead of what
     * this command has read, which is tolerated. That is judged by time, because one missing record can be a day's income.
     */
    private boolean isCurrent(long storeSequence, JournalReader journal, long journalSequence) {
        return storeSequence == journalSequence
                || (isInUse() && (storeSequence > journalSequence || isRecent(journal, storeSequence + 1)));
    }

    private static boolean isRecent(JournalReader journal, long sequence) {
        if (sequence < journal.firstSequence()) {
            return false;
        }
        try (JournalCursor records = journal.readFrom(sequence)) {
            return records.next()
                    && Timeline.current().epochMillis() - records.record().epochMillis() < MAX_STORE_LAG_MS;
        }
    }

    final <T> void print(T view, Function<T, String> toCsv, Consumer<T> printTable) {
        if (isJson()) {
            output().json(view);
        } else if (csv) {
            output().out().print(toCsv.apply(view));
            output().out().flush();
        } else {
            printTable.accept(view);
        }
    }

    final void printPeriod(long fromMillis, long toMillis) {
        output().printResult(
                        "period: from=" + Instant.ofEpochMilli(fromMillis) + " to=" + Instant.ofEpochMilli(toMillis));
    }

    final String ticker(OfflineLedger ledger) {
        return coin().network(ledger).map(chain -> chain.rules().ticker()).orElse("");
    }
}
