package io.otedama.chain;

import java.util.List;
import java.util.Optional;

/**
 * What the engine must know of a chain: how it is recognised, how addresses look, which proof of work it uses.
 *
 * @param name for people and logs, for example {@code bitcoin-regtest}
 * @param genesis hash of block 0; recognises the network at a node
 * @param algorithm name of the default proof of work ({@code sha256d}, {@code scrypt})
 * @param p2pkhVersion base58check version byte of pay-to-pubkey-hash
 * @param p2shVersions base58check version bytes of pay-to-script-hash, the current one first
 * @param bech32Prefix human-readable part of segwit addresses; empty where there are none
 * @param subsidyHalvingInterval blocks between halvings of the subsidy; 0: it is never halved
 * @param test true where coins are worth nothing
 * @param rules everything else
 */
public record Network(
        String name,
        Hash256 genesis,
        String algorithm,
        int p2pkhVersion,
        List<Integer> p2shVersions,
        String bech32Prefix,
        int subsidyHalvingInterval,
        boolean test,
        ChainRules rules) {
    /** Confirmations after which a coinbase may be spent on Bitcoin and Litecoin; {@link ChainRules#coinbaseMaturity} knows others. */
    public static final int COINBASE_MATURITY = 100;

    private static final List<Network> BUILT_IN = ChainFile.builtIn();

    public static final Network BITCOIN = builtIn("bitcoin");
    public static final Network BITCOIN_TESTNET3 = builtIn("bitcoin-testnet3");
    public static final Network BITCOIN_TESTNET4 = builtIn("bitcoin-testnet4");
    public static final Network BITCOIN_REGTEST = builtIn("bitcoin-regtest");
    public static final Network LITECOIN = builtIn("litecoin");
    public static final Network LITECOIN_TESTNET = builtIn("litecoin-testnet");
    public static final Network LITECOIN_REGTEST = builtIn("litecoin-regtest");

    public Network {
        p2shVersions = List.copyOf(p2shVersions);
    }

    /** A chain with the rules of Litecoin if its name begins so, else of Bitcoin. */
    public Network(
            String name,
            Hash256 genesis,
            String algorithm,
            int p2pkhVersion,
            List<Integer> p2shVersions,
            String bech32Prefix,
            int subsidyHalvingInterval,
            boolean test) {
        this(
                name,
                genesis,
                algorithm,
                p2pkhVersion,
                p2shVersions,
                bech32Prefix,
                subsidyHalvingInterval,
                test,
                rulesOfFamily(name.startsWith(LITECOIN.name) ? LITECOIN : BITCOIN, genesis, algorithm));
    }

    private static ChainRules rulesOfFamily(Network family, Hash256 genesis, String algorithm) {
        return family.rules.ofAnotherChain(algorithm, genesis.equals(family.genesis));
    }

    /** Every network that is built in, and those that were {@linkplain Chains#add added}. */
    public static List<Network> known() {
        return Chains.with(BUILT_IN);
    }

    /** The built-in or added network of this name, if there is one. */
    public static Optional<Network> named(String name) {
        return known().stream().filter(n -> n.name.equals(name)).findFirst();
    }

    private static Network builtIn(String name) {
        return BUILT_IN.stream().filter(n -> n.name.equals(name)).findFirst().orElseThrow();
    }

    /** Whether it is a chain that everybody begins for himself, as its name says. */
    public boolean isRegtest() {
        return isRegtest(name);
    }

    static boolean isRegtest(String name) {
        return name.endsWith("-regtest");
    }

    /** Whether it is known here what a block creates. */
    public boolean hasSubsidyRule() {
        return rules.firstSubsidy() > 0;
    }

    /**
     * What a block of this height creates, base units.
     *
     * @throws IllegalStateException when {@linkplain #hasSubsidyRule nobody has said}
     */
    public long subsidy(int height) {
        if (!hasSubsidyRule()) {
            throw new IllegalStateException("it is not known here what a block of " + name + " creates");
        }
        int halvings = subsidyHalvingInterval == 0 ? 0 : height / subsidyHalvingInterval;
        halvings += rules.extraHalving() > 0 && height >= rules.extraHalving() ? 1 : 0;
        return rules.firstSubsidy() >> Math.min(Long.SIZE - 1, halvings);
    }

    /** Tells the chain apart from all others that are known, in journals and between pools: mostly block 0, which some share. */
    public Hash256 id() {
        Hash256 own = rules.id();
        return own == null ? genesis : own;
    }

    /** The known network with this {@linkplain #id id}: of several with the same block 0 the first, when that is given. */
    public static Optional<Network> ofGenesis(Hash256 genesis) {
        return known().stream().filter(n -> n.id().equals(genesis)).findFirst();
    }

    /**
     * The same chain, mined with another of its algorithms.
     *
     * @throws IllegalArgumentException when it takes no blocks of that
     */
    public Network minedWith(String other) {
        if (!rules.algorithms().contains(other)) {
            throw new IllegalArgumentException(name + " is mined with " + String.join(" or ", rules.algorithms()));
        }
        return with(other, rules);
    }

    Network with(String minedWith, ChainRules itsRules) {
        return new Network(
                name,
                genesis,
                minedWith,
                p2pkhVersion,
                p2shVersions,
                bech32Prefix,
                subsidyHalvingInterval,
                test,
                itsRules);
    }
}
