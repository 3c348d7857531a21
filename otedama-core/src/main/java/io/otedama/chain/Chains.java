package io.otedama.chain;

import io.otedama.error.ConfigurationException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Registers chains that are not built in, from the same text format as the built-in definitions (see the resource
 * {@code dogecoin.txt}). A registered chain is visible to the whole process. Thread-safe.
 *
 * <pre>
 * name: mycoin                   starts a chain; lower-case letters, digits and hyphens
 * ticker: MYC
 * genesis: HASH                  the hash of block 0
 * block: HEIGHT HASH             a checkpoint; needed only if another chain has the same genesis
 * algorithm: scrypt              or a list for multi-algorithm chains: sha256d, scrypt
 * blockNames: x11                the algorithm of the block hash; default sha256d
 * pubkeyAddress: 50              address version bytes: PUBKEY_ADDRESS and
 * scriptAddress: 5, 22           SCRIPT_ADDRESS in chainparams.cpp, the current one first
 * bech32: myc                    the prefix of segwit addresses
 * cashaddr: mycoin               the prefix of CashAddr addresses
 * rules: segwit                  the rules passed to getblocktemplate: segwit, mweb
 * outputs: default_x_commitment  template fields to include as zero-value coinbase outputs
 * payees: fund script amount     a template field of required payees, and its script and amount subfields
 * payload: x_payload 00050003    the template field with the coinbase's extra payload, and the coinbase version
 * blockTarget: rtt.nexttarget    the template field with a compact target that a block must meet when submitted
 * decimals: 2                    decimals in the daemon's RPC amounts
 * maturity: 100                  confirmations after which a coinbase can be spent
 * blockSeconds: 150              the target block interval
 * algorithmSeconds: 300          the target interval of one algorithm, if each has its own difficulty
 * subsidy: 50                    the initial block subsidy, in coins
 * halving: 840000                blocks between halvings
 * versionMask: 1fffe000          version bits that miners may roll
 * chainId: 98                    the AuxPoW chain id for merged mining
 * forbiddenParentBits: 00000100  version bits that make a parent header invalid for merged mining
 * daemon: MyCoin:2.1.0           the oldest version that enforces all current rules
 * coming: 900000 MyCoin:3.0.0    versions required from a height, or from a date such as 2027-05-15
 * checked: 2026-12-22            when daemon and coming were last checked against the release notes
 * leftBy: Odd 2.x: take MyCoin   daemons that reject the checkpoint (first word: part of their name), and the remedy
 * retarget: 2016                 blocks between changes of difficulty or rules
 * test: yes                      marks a test network
 * </pre>
 *
 * <p>Another {@code name} line starts the next chain, such as the testnet. It inherits every value that it omits,
 * except {@code genesis}, {@code block}, {@code daemon}, {@code coming} and {@code leftBy}. Write {@code -} to clear an
 * inherited value.
 */
public final class Chains {
    /**
     * Built-in chains that released versions lack, so an operator may have defined them. Such a definition takes the built-in one's place,
     * because a second chain with its genesis block would change the {@linkplain Network#id id} in its journal.
     */
    private static final Set<String> REPLACEABLE = Set.of("bitcoin-testnet5", "bitcoin-signet");

    private static final Registry PROCESS = new Registry();
    private static final ThreadLocal<Registry> ISOLATED = new ThreadLocal<>();

    private Chains() {}

    /** Runs a task whose registrations only its own thread sees, and only until it ends. */
    public static void isolated(Runnable task) {
        Registry copy = new Registry();
        copy.add(PROCESS.with(List.of()));
        ISOLATED.set(copy);
        try {
            task.run();
        } finally {
            ISOLATED.remove();
        }
    }

    private static Registry registry() {
        return Objects.requireNonNullElse(ISOLATED.get(), PROCESS);
    }

    /**
     * Registers the chains defined in a text. A definition identical to a known chain is ignored. One with a {@code
     * checked} date replaces the known chain, unless that has a later date. Any definition with the name or the genesis block of
     * {@code bitcoin-testnet5} or {@code bitcoin-signet} replaces that built-in chain.
     *
     * @param name the text's file name, for error messages
     * @return the chains that the text defines
     * @throws ConfigurationException naming each invalid line
     */
    public static List<Network> add(String name, String text) {
        return registry().add(Network.builtIn(), name, text);
    }

    /**
     * Registers networks that were built in code, as a coin family's are. Each replaces a known network with the same
     * name.
     */
    public static void add(List<Network> networks) {
        registry().add(networks);
    }

    static List<Network> with(List<Network> builtIn) {
        return registry().with(builtIn);
    }

    /** The chains that were added to the built-in ones. Thread-safe. */
    static final class Registry {
        private List<Network> added = List.of();

        // The latest argument and result of with(), which a login calls for every long word of its password.
        private List<Network> mergedWith = List.of();
        private List<Network> merged = List.of();

        synchronized List<Network> add(List<Network> builtIn, String name, String text) {
            List<Network> taken = merge(
                    builtIn.stream().filter(network -> !isReplaceable(network)).toList(), added);
            List<Network> read = new ChainFile(name, taken).parse(text);
            add(read.stream().filter(network -> !taken.contains(network)).toList());
            return read;
        }

        synchronized void add(List<Network> networks) {
            added = merge(added, networks);
            mergedWith = List.of();
            merged = added;
        }

        synchronized List<Network> with(List<Network> builtIn) {
            if (!builtIn.equals(mergedWith)) {
                merged = merge(
                        builtIn.stream().filter(network -> !isReplaced(network)).toList(), added);
                mergedWith = builtIn;
            }
            return merged;
        }

        private boolean isReplaced(Network builtIn) {
            return isReplaceable(builtIn)
                    && added.stream()
                            .anyMatch(own -> own.name().equals(builtIn.name())
                                    || own.genesis().equals(builtIn.genesis()));
        }

        private static boolean isReplaceable(Network builtIn) {
            return REPLACEABLE.contains(builtIn.name());
        }
    }

    /** Merges two lists; a later chain replaces an earlier one with the same name. */
    private static List<Network> merge(List<Network> earlier, List<Network> later) {
        Map<String, Network> all = new LinkedHashMap<>();
        Stream.concat(earlier.stream(), later.stream()).forEach(network -> all.put(network.name(), network));
        return List.copyOf(all.values());
    }
}
