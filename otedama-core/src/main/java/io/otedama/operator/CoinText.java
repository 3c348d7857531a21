package io.otedama.operator;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;

/** Writes the amounts in a message to the operator, who thinks in coins. */
record CoinText(Network chain) {
    /** Returns base units as coins with the ticker, such as {@code 12.5 LTC}. */
    String of(long baseUnits) {
        return CoinUnit.of(chain).format(baseUnits, chain.rules().ticker());
    }
}
