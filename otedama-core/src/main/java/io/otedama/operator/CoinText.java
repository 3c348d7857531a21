package io.otedama.operator;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import java.math.BigDecimal;

/** Writes the amounts in a message to the operator, who thinks in coins. */
record CoinText(Network chain) {
    /** Returns base units as coins with the ticker, such as {@code 12.5 LTC}. */
    String of(long baseUnits) {
        return BigDecimal.valueOf(baseUnits, CoinUnit.of(chain).decimals())
                        .stripTrailingZeros()
                        .toPlainString() + " " + chain.rules().ticker();
    }
}
