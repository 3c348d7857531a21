package io.otedama.operator;

import io.otedama.chain.Network;
import io.otedama.coin.OfflineReplay;
import io.otedama.payment.PayoutRun;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.PoolClock;
import org.jspecify.annotations.Nullable;

/**
 * One coin's ledger as an operator action sees it.
 *
 * @param gate queries the current ledger and appends to its journal
 * @param replay recomputes earlier states of the ledger
 * @param payouts the service that is paying from this ledger; null without a wallet or while the pool is stopped
 */
public record CoinLedger(
        Network chain,
        BooksGate gate,
        OfflineReplay replay,
        PoolClock clock,
        @Nullable PayoutRun payouts) {}
