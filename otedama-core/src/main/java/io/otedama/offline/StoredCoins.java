package io.otedama.offline;

import io.otedama.chain.Network;
import io.otedama.snapshot.CoinsStart;
import io.otedama.snapshot.StoredSnapshots;
import io.otedama.spi.CoinState;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Finds the merge-mined coins that have a ledger in a pool's stored data. */
public final class StoredCoins {
    private StoredCoins() {}

    /**
     * Returns their tickers by chain name, sorted by chain name.
     *
     * @param unknown receives the name of each chain that has no definition
     */
    public static Map<String, String> mergedTickers(
            JournalSource journal, LedgerStore snapshots, Consumer<String> unknown) {
        if (!journal.isPoolPaid()) {
            return Map.of(); // a merge-mined coin's view of the journal has only placeholders for the other chains
        }
        Map<String, String> tickers = new TreeMap<>();
        // unreadable snapshots are reported by the audit of the primary coin
        StoredSnapshots stored = new StoredSnapshots(snapshots, journal, note -> {});
        for (long sequence : stored.sequences()) {
            for (CoinState coin :
                    stored.load(sequence).map(LedgerSnapshot::coins).orElse(List.of())) {
                tickers.put(coin.chain(), coin.ticker());
            }
        }
        for (String chain : CoinsStart.chains(journal, journal.firstSequence())) {
            if (!tickers.containsKey(chain)) {
                Network.named(chain)
                        .ifPresentOrElse(
                                network -> tickers.put(chain, network.rules().ticker()), () -> unknown.accept(chain));
            }
        }
        return tickers;
    }
}
