package io.otedama;

import io.otedama.internal.ConfigChecks;
import io.otedama.ledger.AccountTable;
import org.jspecify.annotations.Nullable;

/**
 * Money that the operator has taken out of the pool's wallet. Booking it sends nothing.
 *
 * @param account one of the pool's own accounts, usually {@link #FEE_ACCOUNT}
 * @param amount base units, including the transaction fee
 * @param reason kept in the journal, for example the transaction id; printable ASCII
 */
public record Withdrawal(String account, long amount, String reason) {
    /** The account that collects the pool's fees. */
    public static final String FEE_ACCOUNT = "pool:fee";

    /**
     * @throws io.otedama.error.ConfigurationException listing every invalid argument
     */
    public Withdrawal {
        ConfigChecks checks = new ConfigChecks("");
        checks.require(
                AccountTable.isOwn(account) && account.startsWith("pool:") && !account.equals(AccountTable.UNASSIGNED),
                "from",
                "is not one of the pool's own accounts",
                "Use pool:fee, pool:reserve or pool:rounding");
        checks.require(amount > 0, "amount", "is " + amount, "Give 1 or more base units");
        RequestChecks.checkReason(checks, reason);
        checks.throwIfAny();
    }

    /**
     * The effect of a withdrawal, in base units.
     *
     * @param before the account's balance before it
     * @param record the sequence of its journal record; null for a preview
     */
    public record Report(
            String account,
            long amount,
            long before,
            long after,
            @Nullable Long record) {}
}
