package io.otedama.payment;

import io.otedama.annotation.Internal;
import io.otedama.internal.ConfigChecks;
import io.otedama.recovery.frozen.payment.StatedCharge;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The operator's statement of whose money a wallet transaction paid to an address, for {@link PayoutRun#bookSends(List,
 * List)}. It concerns what the address received beyond its own balance. Immutable.
 *
 * @param address an address that the transaction pays, or one of the groups {@link #OTHERS}, {@link #LISTED} and
 *     {@link #MINING}. A group excludes the addresses that other charges name
 * @param account a named account, or {@link #POOL} if the address earned the money itself, or {@link #PAY_TO}
 * @param amount base units, including any share of the fee; null for all that the address's other charges leave
 */
@Internal
public record Charge(
        String address, String account, @Nullable Long amount) {
    /** Stands for every address that no named account lists. Valid only with {@link #POOL}. */
    public static final String OTHERS = StatedCharge.OTHERS;

    /** Stands for every payout address that has never earned anything itself. Valid only with {@link #PAY_TO}. */
    public static final String LISTED = StatedCharge.LISTED;

    /** Stands for every payout address that has also mined or been credited itself. Valid only with {@link #PAY_TO}. */
    public static final String MINING = StatedCharge.MINING;

    /** Charges the account that lists the address. An address in several accounts' splits is divided by those splits. */
    public static final String PAY_TO = "payTo";

    /** Charges no named account. The pool bears the amount, as the wallet holds the rewards that earned it. */
    public static final String POOL = StatedCharge.POOL;

    private static final Map<String, String> ACCOUNT_BY_GROUP = Map.of(OTHERS, POOL, LISTED, PAY_TO, MINING, PAY_TO);

    /** @throws io.otedama.error.ConfigurationException listing every error that can be detected without the ledger */
    public Charge {
        ConfigChecks checks = new ConfigChecks("");
        checks.require(
                !address.isBlank() && !account.isBlank(), "charge", "lacks the address or the account", "Give both");
        checks.require(
                amount == null || amount > 0,
                "charge",
                "has an amount of " + amount,
                "Use at least 1 base unit, or omit the amount");
        String groupAccount = ACCOUNT_BY_GROUP.get(address);
        checks.require(
                groupAccount == null || (account.equals(groupAccount) && amount == null),
                "charge",
                "gives '" + address + "' an account or an amount",
                "Charge '" + address + "' to " + groupAccount + ", without an amount");
        checks.require(
                groupAccount != null || !account.equals(PAY_TO),
                "charge",
                "uses " + PAY_TO + " for a single address",
                "Name the account");
        checks.throwIfAny();
    }

    /** Charges everything that an address received beyond its balance to one account. */
    public Charge(String address, String account) {
        this(address, account, null);
    }

    static List<StatedCharge> stated(List<Charge> charges) {
        return charges.stream()
                .map(charge -> new StatedCharge(charge.address, charge.account, charge.amount, charge.isForGroup()))
                .toList();
    }

    boolean isForGroup() {
        return ACCOUNT_BY_GROUP.containsKey(address);
    }
}
