package io.otedama.payment;

import io.otedama.internal.ConfigChecks;
import org.jspecify.annotations.Nullable;

/**
 * The operator's statement of whose money a wallet transaction paid to an address, for {@link PayoutRun#bookSends(List,
 * List)}. It concerns what the address received beyond its own balance. Immutable.
 *
 * @param address an address that the transaction pays, or {@link #OTHERS}
 * @param account a named account, or {@link #POOL} if the address earned the money itself
 * @param amount base units, including any share of the fee; null for all that the address's other charges leave
 */
public record Charge(
        String address, String account, @Nullable Long amount) {
    /** Stands for every address that no named account lists and no other charge names. Valid only with {@link #POOL}. */
    public static final String OTHERS = "others";

    /** Charges no named account. The pool bears the amount, as the wallet holds the rewards that earned it. */
    public static final String POOL = "pool:fee";

    /** @throws ConfigurationException listing every error that can be detected without the ledger */
    public Charge {
        ConfigChecks checks = new ConfigChecks("");
        checks.require(
                !address.isBlank() && !account.isBlank(), "charge", "lacks the address or the account", "Give both");
        checks.require(
                amount == null || amount > 0,
                "charge",
                "has an amount of " + amount,
                "Use at least 1 base unit, or omit the amount");
        checks.require(
                !address.equals(OTHERS) || (account.equals(POOL) && amount == null),
                "charge",
                "gives '" + OTHERS + "' an account or an amount",
                "Charge '" + OTHERS + "' to " + POOL + ", without an amount");
        checks.throwIfAny();
    }

    /** Charges everything that an address received beyond its balance to one account. */
    public Charge(String address, String account) {
        this(address, account, null);
    }
}
