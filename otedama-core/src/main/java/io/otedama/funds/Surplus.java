package io.otedama.funds;

import static io.otedama.operation.Operation.PAYOUT_STATUS;

import io.otedama.accounting.Accounting;
import io.otedama.chain.Network;
import io.otedama.error.PoolException;
import io.otedama.payment.PaymentPolicy;
import io.otedama.payment.WalletFunds;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.Wallet;
import java.util.stream.IntStream;

/**
 * What a wallet and the declared cold storage hold beyond the ledger, in base units; negative if they hold less. Income that
 * the ledger has yet to credit is left out, because it belongs to miners. Immutable.
 *
 * <pre>
 *   free        = the wallet's funds + cold storage
 *                 - {@linkplain WalletIncome income that is not credited yet}
 *                 - balances that immature coinbases pay, which are owed again if those are orphaned
 *                 - what the application has settled, and the operator has not withdrawn
 *   spare       = free - the miners' balances and pool:unassigned
 *   unexplained = free - the balances of all accounts
 * </pre>
 *
 * <p>A deposit may book only confirmed, unexplained coins, and a correction from the pool's accounts to a miner only
 * spare ones. A withdrawal of settled coins may book only what the wallet lacks. While the wallet cannot be compared
 * with the ledger, these are rejected, with the exceptions that {@code WalletCover} lists.
 *
 * @param unexplained the coins that belong to no account
 * @param spare those, and the coins of the pool's own accounts
 * @param hasSigner whether a signer limits what the pool can pay from them
 */
public record Surplus(long unexplained, long spare, boolean hasSigner) {
    /** Reads the wallet of a stopped pool, and changes nothing in it. */
    public static Surplus ofStoppedPool(Network chain, BooksGate ledger, Wallet wallet, PaymentPolicy policy) {
        wallet.lag(null, 0).ifPresent(reason -> {
            throw new PoolException(reason);
        });
        AuditedCoin coin = AuditedCoin.stopped(chain, ledger, policy);
        return read(coin, wallet, WalletFunds.ofStoppedPool(wallet, coin.openPayments()));
    }

    /** @param funds read before this call, so that a block which arrives meanwhile can only lower the result */
    public static Surplus read(AuditedCoin coin, Wallet wallet, long funds) {
        if (WalletFunds.hasConflict(wallet, coin.openPayments())) {
            throw new PoolException("another transaction has spent an input of a pending payment. Resolve what "
                    + PAYOUT_STATUS.command().coin(coin.chain()) + " reports");
        }
        WalletIncome income = WalletIncome.read(coin, wallet);
        boolean hasSigner = wallet.signer().isPresent();
        // One query reads every amount, so that no record can move money between two of them.
        return coin.ledger().ask(accounting -> {
            Liabilities owed = Liabilities.of(accounting, income.spendableHeight());
            long held = funds + coin.policy().coldStorage();
            long free =
                    held - income.uncredited(accounting, owed) - paidByImmatureCoinbases(accounting) - owed.settled();
            return new Surplus(free - owed.total(), free - owed.balances(), hasSigner);
        });
    }

    private static long paidByImmatureCoinbases(Accounting accounting) {
        return IntStream.range(0, accounting.accounts().size())
                .mapToLong(accounting.carries()::held)
                .sum();
    }
}
