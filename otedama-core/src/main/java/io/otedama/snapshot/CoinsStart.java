package io.otedama.snapshot;

import io.otedama.accounting.JournalScan;
import io.otedama.accounting.MergedBooks;
import io.otedama.annotation.Internal;
import io.otedama.chain.Network;
import io.otedama.spi.CoinState;
import io.otedama.spi.JournalSource;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.RecordType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Where the books of coins begin that are mined along: with the snapshot that the pool's own begin with, or where it lacks them, at the
 * journal's first record. Coins that were taken out of the settings are among them, since their books go on when they come back. Before
 * anything runs.
 */
@SuppressWarnings("removal")
@Internal
public final class CoinsStart {
    private final JournalSource journal;
    private final JournalSource told;
    private final Map<String, MergedBooks> coins = new LinkedHashMap<>();
    private final Set<String> unknown = new TreeSet<>();

    /**
     * @param wanted new books of the coins that are mined along now
     */
    public CoinsStart(JournalSource journal, List<MergedBooks> wanted) {
        this.journal = journal;
        this.told = ProgressJournal.logged(journal, "merged mining");
        wanted.forEach(coin -> coins.put(coin.chain(), coin));
    }

    /**
     * Brings the books of all coins up to the journal's end.
     *
     * @param begin the snapshot that the pool's own books began with
     * @param all also those of coins that are not wanted now, for snapshots to come
     * @return the books of every coin; none when none is wanted, and the snapshot and what follows it have none: then nobody has looked for others
     */
    public List<MergedBooks> run(Optional<LedgerSnapshot> begin, boolean all) {
        List<CoinState> known = begin.map(LedgerSnapshot::coins).orElse(List.of());
        for (CoinState coin : known) {
            if (all || coins.containsKey(coin.chain())) {
                add(coin.chain(), coin.ticker()).books().restore(coin.state());
            }
        }
        long tail = begin.map(snapshot -> snapshot.sequence() + 1).orElse(journal.firstSequence());
        if (all && !(coins.isEmpty() && chains(journal, tail).isEmpty())) {
            long from = known.isEmpty() ? journal.firstSequence() : tail;
            for (String chain : chains(told, from)) {
                Network.named(chain)
                        .ifPresentOrElse(network -> add(chain, network.rules().ticker()), () -> unknown.add(chain));
            }
            unknown.removeAll(coins.keySet());
        }
        coins.values().forEach(coin -> coin.replay(told));
        return List.copyOf(coins.values());
    }

    private MergedBooks add(String chain, String ticker) {
        return coins.computeIfAbsent(chain, name -> new MergedBooks(journal, name, ticker));
    }

    /** Chains whose coins were once mined along, but whose definitions are gone: their books cannot be kept up. */
    public Set<String> unknown() {
        return unknown;
    }

    /** Every chain that a journal has records of besides the pool's own. */
    public static Set<String> chains(JournalSource journal, long from) {
        Set<String> found = new TreeSet<>();
        JournalScan.withoutShares(journal, from, record -> {
            if (record.type() == RecordType.MERGED) {
                found.add(((MergedRecord) new MergedRecord().wrap(record)).chain());
            }
        });
        return found;
    }
}
