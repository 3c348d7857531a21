package io.otedama.node.regtest;

import io.otedama.chain.Amount;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalInt;

/**
 * The consensus parameters of a regtest chain.
 *
 * @param startHeight the height of a new chain's tip
 * @param bitsByHeight the compact target from each height on; the first key is 0
 * @param coinbaseMaturity blocks from a coinbase to the first block that may spend it
 * @param chainId the AuxPoW chain ID; 0 if the chain cannot be merge-mined
 */
record Consensus(
        Network network,
        int startHeight,
        NavigableMap<Integer, Integer> bitsByHeight,
        int coinbaseMaturity,
        int chainId) {
    static final int MAX_BLOCK_WEIGHT = 4_000_000;
    static final int MAX_SIGOP_COST = 80_000;
    static final int MEDIAN_BLOCKS = 11;
    static final long MAX_FUTURE_SECONDS = 7_200;

    /** The bits of every regtest genesis block, which are also the easiest allowed. */
    static final int POW_LIMIT_BITS = 0x207fffff;

    static final Target POW_LIMIT = Target.ofCompact(POW_LIMIT_BITS);

    private static final int BIP9_VERSION = 0x20000000;
    private static final int LAST_PRE_BIP9_VERSION = 4;
    private static final long INITIAL_SUBSIDY = 50 * Amount.UNITS_PER_COIN;

    /** The subsidy for chains without a known subsidy rule; equal to Dogecoin's current one. */
    private static final long FALLBACK_SUBSIDY = 10_000 * Amount.UNITS_PER_COIN;

    private static final long BITCOIN_COINS = 21_000_000;
    private static final long LITECOIN_COINS = 84_000_000;

    private static final int AUXPOW_VERSION = 0x104;

    boolean isMerged() {
        return chainId != 0;
    }

    /** Returns the version of a merge-mined (AuxPoW) block. */
    int mergedVersion() {
        return chainId << 16 | AUXPOW_VERSION;
    }

    boolean isLitecoin() {
        return network.equals(Network.LITECOIN_REGTEST);
    }

    /** Returns whether the chain's daemons descend from Bitcoin Core 0.14, as Dogecoin's do; see {@link LegacyCalls}. */
    boolean isLegacy() {
        return !segwit() && network.rules().chainId().isPresent();
    }

    boolean segwit() {
        return network.rules().segwit();
    }

    /** Returns the version of an ordinary block. If the chain has an AuxPoW chain ID, it is in the upper 16 bits. */
    int version() {
        OptionalInt chainId = network.rules().chainId();
        return chainId.isEmpty() ? BIP9_VERSION : chainId.getAsInt() << 16 | LAST_PRE_BIP9_VERSION;
    }

    /** Returns the compact target that a block at this height must have. */
    int bits(int height) {
        return Objects.requireNonNull(bitsByHeight.floorEntry(height)).getValue();
    }

    long subsidy(int height) {
        if (!network.hasSubsidyRule()) {
            return FALLBACK_SUBSIDY;
        }
        int halvings = network.subsidyHalvingInterval() == 0 ? 0 : height / network.subsidyHalvingInterval();
        halvings +=
                network.rules().extraHalving() > 0 && height >= network.rules().extraHalving() ? 1 : 0;
        return halvings >= Long.SIZE ? 0 : network.rules().firstSubsidy() >> halvings;
    }

    long maxMoney() {
        if (network.rules().firstSubsidy() != INITIAL_SUBSIDY) {
            return Amount.MAX_UNITS;
        }
        return (isLitecoin() ? LITECOIN_COINS : BITCOIN_COINS) * Amount.UNITS_PER_COIN;
    }

    /** Returns whether a block at this height may spend the UTXO. */
    boolean isMature(Coin coin, int spendHeight) {
        return !coin.coinbase() || spendHeight - coin.height() >= coinbaseMaturity;
    }

    boolean isInMoneyRange(long value) {
        return value >= 0 && value <= maxMoney();
    }
}
