package io.otedama.funds;

import io.otedama.chain.Network;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.ChainView;
import io.otedama.spi.PoolClock;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link FundsAudit} needs to know about one coin.
 *
 * @param rewardAddress the address that receives the pool's block rewards, in its canonical spelling; null if there is none
 * @param maturity the confirmations after which the ledger treats a reward as spendable
 * @param minimumPayout in base units
 * @param tipHeight supplies the height of the chain's tip, or 0 while it is unknown
 */
public record AuditedCoin(
        Network chain,
        BooksGate ledger,
        ChainView nodes,
        PoolClock clock,
        @Nullable String rewardAddress,
        int maturity,
        long minimumPayout,
        IntSupplier tipHeight) {}
