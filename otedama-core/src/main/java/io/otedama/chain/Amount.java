package io.otedama.chain;

import java.math.BigDecimal;

/** Constants and formatting for amounts, which are always a {@code long} of base units (satoshis on Bitcoin). */
public final class Amount {
    /** Base units in one coin of every chain of the Bitcoin family. */
    public static final long UNITS_PER_COIN = 100_000_000L;

    /** An upper bound for amounts on any supported chain, which keeps sums from overflowing. */
    public static final long MAX_UNITS = 21_000_000L * UNITS_PER_COIN * 1_000;

    private Amount() {}

    /** Formats base units as coins with eight decimals, such as {@code 50.00000000}. */
    public static String toCoins(long baseUnits) {
        return BigDecimal.valueOf(baseUnits, 8).toPlainString();
    }
}
