package io.otedama.test;

import io.otedama.chain.Chains;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestChainBuilder;

/**
 * Gives a regtest chain the numbers of Bitcoin's mainnet, to find overflows and rounding errors that regtest's hide. Its
 * proof of work is an easier variant of SHA-256d, so mining takes no time.
 *
 * <pre>{@code
 * try (TestPool pool = new TestPool(MainnetNumbers::configure)) {
 *     pool.builder().fixedDifficulty(Difficulty.of("1e12"));
 *     pool.mineBlock();
 * }
 * }</pre>
 */
public final class MainnetNumbers {
    /** The first height with a subsidy of 1.5625 coins instead of 3.125. */
    public static final int HALVING_HEIGHT = 1_050_000;

    /** The first multiple of 2,016 after the halving, where the difficulty may change. */
    public static final int RETARGET_HEIGHT = 1_050_336;

    private static final int START_HEIGHT = 1_049_000;
    private static final Difficulty DIFFICULTY = Difficulty.of("1.5e14");

    private static final Network NETWORK =
            Chains.add("MainnetNumbers", """
            name: mainnet-numbers
            ticker: BTC
            genesis: 7e57000000000000000000000000000000000000000000000000000000000001
            algorithm: %s
            pubkeyAddress: 111
            scriptAddress: 196
            bech32: bcrt
            rules: segwit
            subsidy: 50
            halving: 210000
            retarget: 2016
            test: yes
            """.formatted(ShiftedSha256d.NAME)).get(0);

    private MainnetNumbers() {}

    /**
     * Selects a chain with Bitcoin's subsidy, halvings and maturity and with regtest's addresses, at height 1,049,000 and
     * difficulty 1.5e14. Later calls on the builder override the height and the difficulty.
     *
     * @return the same builder
     */
    public static RegtestChainBuilder configure(RegtestChainBuilder chain) {
        return chain.network(NETWORK).startHeight(START_HEIGHT).bits(bits(DIFFICULTY));
    }

    /** Returns the compact target of a network difficulty, for {@link RegtestChainBuilder#bits(int)} and {@link RegtestChainBuilder#retarget}. */
    public static int bits(Difficulty difficulty) {
        return difficulty.toTarget(1).toCompact();
    }
}
