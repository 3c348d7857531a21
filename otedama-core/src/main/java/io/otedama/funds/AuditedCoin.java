package io.otedama.funds;

import io.otedama.chain.Network;
import io.otedama.ledger.PaymentBook.Payment;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.ChainView;
import io.otedama.spi.PoolClock;
import io.otedama.traits.FamilyTraits;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link FundsAudit} needs to know about one coin.
 *
 * @param rewardAddress the address that receives the pool's block rewards, in its canonical spelling; null if there is none
 * @param maturity the confirmations after which the ledger treats a reward as spendable
 * @param tipHeight supplies the height of the chain's tip, or 0 while it is unknown
 */
public record AuditedCoin(
        Network chain,
        BooksGate ledger,
        ChainView nodes,
        PoolClock clock,
        @Nullable String rewardAddress,
        int maturity,
        PaymentPolicy policy,
        IntSupplier tipHeight) {
    /** Describes the coin of a stopped pool, which has no nodes to ask. */
    static AuditedCoin stopped(Network chain, BooksGate ledger, PaymentPolicy policy) {
        return new AuditedCoin(
                chain,
                ledger,
                block -> ChainView.BlockPosition.UNKNOWN,
                PoolClock.system(),
                null,
                chain.rules().coinbaseMaturity(),
                policy,
                () -> 0);
    }

    int walletMaturity() {
        return FamilyTraits.of(chain).walletMaturity();
    }

    /** Returns the height of the newest block whose reward the wallet can spend; the greatest possible if that is unknown. */
    int spendableHeight() {
        int tip = tipHeight.getAsInt();
        return tip == 0 ? Integer.MAX_VALUE : tip + 1 - walletMaturity();
    }

    List<Payment> openPayments() {
        return ledger.ask(accounting -> accounting.payments().open());
    }
}
