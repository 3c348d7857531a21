package io.otedama.watch.outcome;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.chain.Work;
import io.otedama.coin.CoinAccounting;
import io.otedama.coin.CoinAccounting.NextBlock;
import io.otedama.coin.MinedCoin;
import io.otedama.funds.FundsAudit;
import io.otedama.funds.FundsReading;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.PayoutRun;
import io.otedama.payout.PayoutTerms;
import io.otedama.pipeline.BooksGate;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The inputs to the checks for one coin: the operator's settings, and access to its ledger and history.
 *
 * @param suffix appended to the names of its health components
 * @param terms the configured payout scheme; null if there is none
 * @param currentPayer must not block; a wallet counts as able to sign until it reports otherwise
 * @param coinbasePays whether coinbases pay miners directly, which is never so for a merge-mined coin
 * @param paidByBlocks see {@link MinedCoin#paidByBlocks}
 * @param nextBlock supplies the block that is being mined, or null if there is none
 * @param history the credits from before the pool started
 * @param fundsAudit starts a comparison of the ledger with the wallet; null without a wallet
 */
public record CheckedCoin(
        Network chain,
        String suffix,
        @Nullable PayoutTerms terms,
        Supplier<Payer> currentPayer,
        boolean coinbasePays,
        String paidByBlocks,
        PaymentPolicy policy,
        boolean keepsRewards,
        boolean manualPayments,
        BooksGate ledger,
        Supplier<@Nullable NextBlock> nextBlock,
        CreditHistory history,
        @Nullable Supplier<CompletableFuture<FundsReading>> fundsAudit) {
    /** The configured means of paying the coin's balances. */
    public enum Payer {
        WALLET,
        /** A wallet without private keys. */
        WATCH_ONLY_WALLET,
        /** No wallet, so only a coinbase can pay. */
        NO_WALLET,
        /** Nothing, because the coin was removed from the settings. */
        REMOVED
    }

    /** Describes a coin that the pool mines. */
    public static CheckedCoin of(CoinAccounting accounting, CreditHistory history) {
        MinedCoin coin = accounting.coin();
        FundsAudit audit = accounting.fundsAudit();
        return new CheckedCoin(
                coin.chain(),
                coin.label().suffix(),
                coin.terms(),
                () -> payerOf(accounting.payouts()),
                accounting.coinbasePays(),
                coin.paidByBlocks(),
                coin.payments(),
                coin.keepsRewards(),
                coin.manualPayments(),
                accounting.gate(),
                accounting::nextBlock,
                history,
                audit == null ? null : audit::request);
    }

    /** Describes a coin that is no longer merge-mined, but whose ledger remains. */
    public static CheckedCoin removed(Network chain, BooksGate ledger) {
        return new CheckedCoin(
                chain,
                MinedCoin.Label.of(chain.rules().ticker()).suffix(),
                null,
                () -> Payer.REMOVED,
                false,
                "",
                PaymentPolicy.defaults(chain),
                true,
                false,
                ledger,
                () -> null,
                CreditHistory.NONE,
                null);
    }

    private static Payer payerOf(@Nullable PayoutRun payouts) {
        if (payouts == null) {
            return Payer.NO_WALLET;
        }
        return payouts.lacksSigningKeys() ? Payer.WATCH_ONLY_WALLET : Payer.WALLET;
    }

    Payer payer() {
        return currentPayer.get();
    }

    String ticker() {
        return chain.rules().ticker();
    }

    /** Formats base units as coins with the ticker. */
    String format(long baseUnits) {
        return CoinUnit.of(chain).format(baseUnits) + " " + CoinUnit.symbolOf(ticker());
    }

    /** Returns the expected reward for this many hashes in base units, or 0 while no block is being mined. */
    long valueOf(double work) {
        NextBlock block = nextBlock.get();
        return block == null ? 0 : Math.round(work / Hashes.of(Work.of(block.target())) * block.value());
    }
}
