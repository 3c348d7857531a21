package io.otedama.operator;

import io.otedama.accounting.Accounting;
import io.otedama.error.PoolException;
import io.otedama.funds.Surplus;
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
        // Lost credits are repeated before their payments are booked, and until then the ledger pays nobody.
        if (ledger.gate().ask(accounting -> accounting.restore().isUnreconciled())) {
            return;
        }
        Optional<Surplus> reading;
        try {
            reading = read();
        } catch (WalletUnreadException e) {
            if (amount > ledger.gate().ask(WalletCover::receivedByPool)) {
                throw e;
            }
            return;
        }
        reading.ifPresent(
                surplus -> require(
                        amount,
                        surplus.spare(),
                        "in the wallet and in payments.coldStorage is neither owed to miners nor settled. Send the rest to the wallet, and wait for its confirmation"));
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
