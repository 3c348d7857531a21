package io.otedama.pool.data;

import io.otedama.OfflineCoin;
import io.otedama.StoreProjector;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.store.CoinStore;
import io.otedama.pool.store.StoreOption;
import io.otedama.spi.QueryStore;
import io.otedama.storage.journal.JournalReader;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Fills the store again. */
@Command(
        name = "rebuild",
        description =
                "Empties the query store, and those of merged coins, and fills them again from DIR/journal."
                        + " For a stopped pool: a running one fills one by itself when its file is deleted, or its schema dropped.",
        footer = {
            "",
            "Prints one line 'store: sequence=N' with the last journal record in the store.",
            "Exit code 0 when it is filled, 1 when the store does not take it, 2 when the journal cannot be read."
        })
public final class StoreRebuildCommand extends DataCommand {
    @Mixin
    private final StoreOption option = new StoreOption();

    @Override
    protected int read(JournalReader journal) {
        CoinStore pool = option.in(location());
        requireStopped(pool.removal() + ", and the running pool fills it again, or stop it first");
        long sequence = rebuild(journal, OfflineCoin.OWN, pool);
        for (OfflineCoin coin : OfflineCoin.all(journal, snapshots(), unknown -> {})) {
            if (pool.ofCoin(coin).exists()) {
                rebuild(journal, coin, pool);
            }
        }
        report("store", Map.of("sequence", sequence));
        return ExitCode.OK;
    }

    /** Returns the last record in it. */
    private long rebuild(JournalReader journal, OfflineCoin coin, CoinStore pool) {
        try (QueryStore store = pool.ofCoin(coin).open()) {
            StoreProjector.rebuild(coin.journal(journal), store, progress(journal));
            return store.position().sequence();
        }
    }
}
