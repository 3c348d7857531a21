package io.otedama.operator;

import static io.otedama.operation.Operation.LEDGER_WITHDRAW;

import io.otedama.accounting.Accounting;
import io.otedama.accounting.RestoreState;
import io.otedama.accounting.RestoreState.Stage;
import io.otedama.error.PoolException;
import io.otedama.funds.Surplus;
import io.otedama.funds.UnknownPayeesException;
import io.otedama.funds.UnknownSettingsException;
import io.otedama.ledger.AccountTable;
import io.otedama.ledger.Bucket;
import io.otedama.payout.PayoutTerms;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Compares an operator's statement with the wallet, so that it cannot make the miners' coins spendable by somebody else. A
 * pool without a wallet has nothing to compare, and pays nothing from one. Amounts are in base units.
 */
final class WalletCover {
    private final CoinLedger ledger;
    private final CoinText coins;

    WalletCover(CoinLedger ledger) {
        this.ledger = ledger;
        this.coins = new CoinText(ledger.chain());
    }

    /** Requires that the wallet holds this much that the ledger does not explain. */
    void requireArrived(long amount) {
        read().ifPresent(surplus -> require(
                amount,
                surplus.unexplained(),
                "in the wallet and in payments.coldStorage belongs to no account yet. "
                        + (surplus.unexplained() < 0
                                ? "They hold " + coins.of(-surplus.unexplained())
                                        + " less than the ledger says, so book any withdrawals first. "
                                : "")
                        + "Send the coins, and book them once they have a confirmation"));
    }

    /** Requires that the wallet lacks this much. Coins that are booked out but still there could be booked as a deposit. */
    void requireLeft(long amount) {
        read().ifPresent(
                        surplus -> require(
                                amount,
                                -surplus.unexplained(),
                                "of what the ledger has booked is missing from the wallet. Send the coins first, and book at most what is missing"));
    }

    /** Requires that the wallet still covers the miners once they are owed this much more. */
    void requireSpare(long amount) {
        RestoreState restore = ledger.gate().ask(Accounting::restore);
        // The deprecated procedure repeats lost credits before it books their payments, and until then the ledger pays
        // nobody.
        if (restore.isUnreconciled() && restore.stage() == Stage.WITHOUT_SHEET) {
            return;
        }
        Optional<Surplus> reading;
        try {
            reading = read();
        } catch (WalletUnreadException e) {
            if (isLeftToLedger(e)
                    && (restore.isUnreconciled() || amount <= ledger.gate().ask(WalletCover::receivedByPool))) {
                return;
            }
            throw e;
        }
        reading.ifPresent(surplus -> require(
                amount,
                surplus.spare(),
                "in the wallet and in payments.coldStorage is neither owed to miners nor settled. "
                        + (restore.isUnreconciled()
                                ? "The ledger is an old copy that may lack payments, so finish the restore first"
                                : "Send the rest to the wallet, and wait for its confirmation")));
    }

    /**
     * Requires that the wallet has the coins of recovered rewards besides all else that the ledger has booked. The pool's own money
     * does not count, because it would hide a reward that is in the ledger twice. After an old copy, the deprecated procedure shares
     * rewards that the wallet has paid out already.
     *
     * @param credited the part of the rewards that does not go to {@code pool:fee}
     */
    void requireRewards(long rewards, long credited) {
        if (ledger.gate().ask(Accounting::restore).stage() == Stage.WITHOUT_SHEET) {
            return;
        }
        long missing;
        try {
            missing = read().map(surplus -> -surplus.unexplained()).orElse(0L);
        } catch (WalletUnreadException e) {
            if (isLeftToLedger(e)) {
                return;
            }
            throw e;
        }
        if (credited > rewards - missing) {
            throw new PoolException("nothing was shared: the wallet and payments.coldStorage hold " + coins.of(missing)
                    + " less than the ledger says. If you have booked a reward as a deposit, share it with --write-off, and book"
                    + " the same amount with " + LEDGER_WITHDRAW.command().coin(ledger.chain())
                    + ". Otherwise book any withdrawals first, or send the missing coins to the wallet");
        }
    }

    /**
     * Returns whether only the ledger limits a credit, because waiting would not help. That is so before a payment to
     * {@linkplain UnknownPayeesException unknown payees} is booked, and for a stopped pool without its settings, which
     * {@code OfflineCorrections} and the option {@code --data} do not name.
     */
    private static boolean isLeftToLedger(WalletUnreadException e) {
        return e.getCause() instanceof UnknownPayeesException || e.getCause() instanceof UnknownSettingsException;
    }

    /** Returns the pool's own money that came from rewards and deposits, as opposed to what {@code reserve=} declares. */
    private static long receivedByPool(Accounting accounting) {
        return IntStream.range(AccountTable.POOL, AccountTable.CHAIN)
                        .mapToLong(account -> accounting.ledger().balance(account, Bucket.PAYABLE))
                        .sum()
                - accounting.terms().map(PayoutTerms::deposit).orElse(0L);
    }

    /** Returns empty if the pool has no wallet. */
    Optional<Surplus> read() {
        try {
            return ledger.surplus().read(ledger.gate());
        } catch (PoolException e) {
            throw new WalletUnreadException(e);
        }
    }

    private void require(long amount, long limit, String explanation) {
        if (amount > limit) {
            throw new FieldConflictException(
                    "amount",
                    "cannot book " + coins.of(amount) + ": only " + coins.of(Math.max(0, limit)) + " " + explanation);
        }
    }
}
