package io.otedama.operator;

import io.otedama.AccountPayout;
import io.otedama.accounting.Accounting;
import io.otedama.ledger.Bucket;
import io.otedama.pipeline.BooksGate;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * What an account is owed in one coin and no payment includes yet, in base units.
 *
 * @param payable includes a named account's transfers that still wait at its addresses
 */
public record UnpaidBalance(long payable, long immature) {

    public static UnpaidBalance of(AccountPayout account) {
        long waiting = account.unpaidTransfers().values().stream()
                .mapToLong(Long::longValue)
                .sum();
        return new UnpaidBalance(account.payable() + waiting, account.immature());
    }

    /** Visits the balances that are not zero, with their account names. */
    static void forEach(BooksGate gate, BiConsumer<String, UnpaidBalance> visitor) {
        gate.ask(Columns::new).forEach(visitor);
    }

    /** Shares wait while the ledger's thread runs a query, so it only copies arrays, and the caller does the rest. */
    private static final class Columns {
        private final List<String> names;
        private final long[] payable;
        private final long[] immature;

        Columns(Accounting accounting) {
            names = accounting.accounts().namesSoFar();
            payable = accounting.ledger().balances(Bucket.PAYABLE);
            immature = accounting.ledger().balances(Bucket.IMMATURE);
            accounting.transfers().unpaid().addWaitingTo(payable);
        }

        void forEach(BiConsumer<String, UnpaidBalance> visitor) {
            for (int account = 0; account < names.size(); account++) {
                if (payable[account] != 0 || immature[account] != 0) {
                    visitor.accept(names.get(account), new UnpaidBalance(payable[account], immature[account]));
                }
            }
        }
    }
}
