package io.otedama.pool.testkit;

import io.otedama.pool.settings.BitcoinSettings;
import io.otedama.pool.settings.PoolSettings;

/** Gives tests the family-specific part of settings whose coin family they know. */
public final class CoinOf {
    private CoinOf() {}

    public static BitcoinSettings bitcoinOf(PoolSettings settings) {
        return (BitcoinSettings) settings.coin();
    }
}
