package io.otedama.coin;

import io.otedama.pipeline.BooksGate;
import io.otedama.spi.PoolClock;

/**
 * The collaborators that all components of one coin share.
 *
 * @param gate access to the live ledger
 * @param history recomputes earlier states of the ledger
 * @param isRegionalServer whether a main pool keeps the balances, so that this ledger accepts no corrections
 */
public record CoinContext(
        MinedCoin coin,
        BooksGate gate,
        PastLedger history,
        BlockFinders finders,
        PoolClock clock,
        boolean isRegionalServer) {}
