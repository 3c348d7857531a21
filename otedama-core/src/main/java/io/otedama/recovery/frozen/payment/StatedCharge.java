package io.otedama.recovery.frozen.payment;

import org.jspecify.annotations.Nullable;

/**
 * The operator's statement of whose money a transaction paid to an address. It has the validated components of the API's
 * {@code Charge}, which documents them and which this package ranks too low to use.
 *
 * @param isForGroup whether the address is one of {@link #OTHERS}, {@link #LISTED} and {@link #MINING}
 */
public record StatedCharge(
        String address, String account, @Nullable Long amount, boolean isForGroup) {
    public static final String OTHERS = "others";
    public static final String LISTED = "listed";
    public static final String MINING = "mining";
    public static final String POOL = "pool:fee";
}
