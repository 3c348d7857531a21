package io.otedama.recovery.sheet;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.coin.SchemeUpdates;
import io.otedama.funds.FundsAudit;
import io.otedama.payment.PayoutRun;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.PoolClock;
import org.jspecify.annotations.Nullable;

/**
 * One coin of a running pool, as a {@link Reconciler} sees it.
 *
 * @param isMerged whether it is merge-mined. Its coinbases then pay only the pool, whatever the scheme
 * @param primaryLedger the primary coin's ledger, which alone knows how far the regional servers are booked
 * @param payouts null if the coin has no wallet
 * @param funds null if the coin has no wallet
 */
public record RestoredCoin(
        Network chain,
        boolean isMerged,
        BooksGate ledger,
        BooksGate primaryLedger,
        PoolClock clock,
        @Nullable PayoutRun payouts,
        @Nullable FundsAudit funds,
        SchemeUpdates schemes) {
    /** Returns base units as coins with the ticker. */
    String format(long baseUnits) {
        return CoinUnit.of(chain).format(baseUnits, chain.rules().ticker());
    }
}
