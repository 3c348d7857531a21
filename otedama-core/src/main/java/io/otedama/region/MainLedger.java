package io.otedama.region;

import io.otedama.accounting.BookedServer;
import io.otedama.coin.CoinAccounting;
import io.otedama.pipeline.SharePipeline;
import io.otedama.session.WorkerTable;
import io.otedama.spi.PoolClock;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The parts of a main pool into which remote shares and blocks are booked.
 *
 * @param coins the primary coin, then the merge-mined coins
 */
public record MainLedger(SharePipeline pipeline, WorkerTable workers, List<CoinAccounting> coins, PoolClock clock) {
    /** Returns the coin that a block names; empty if the pool no longer mines it. */
    Optional<CoinAccounting> coinOf(BatchEntry.Block block) {
        return block.chain().isEmpty() ? Optional.of(coins.get(0)) : mergedCoin(block.chain());
    }

    /** Returns the merge-mined coin of this chain; empty if the pool does not mine it. */
    Optional<CoinAccounting> mergedCoin(String chain) {
        return coins.stream()
                .skip(1)
                .filter(coin -> coin.coin().chain().name().equals(chain))
                .findFirst();
    }

    /** Reads what is booked of a server, once the ledger has applied every earlier record. */
    <T> T read(String server, Function<BookedServer, T> query) {
        return pipeline.ask(accounting -> query.apply(accounting.regions().server(server)));
    }
}
