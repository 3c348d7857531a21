package io.otedama.node.regtest;

import io.otedama.chain.ChainRules;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.Target;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.Calls;
import io.otedama.internal.ConfigChecks;
import io.otedama.internal.SafeClose;
import io.otedama.node.regtest.rpc.Json;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWorks;
import io.otedama.spi.PoolClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds a {@link RegtestChain}; {@link #build()} reports all configuration errors together. */
public final class RegtestChainBuilder {
    /** The maximum for {@link #transactionsPerBlock(int)}. */
    public static final int MAX_TRANSACTIONS_PER_BLOCK = 2_000;

    private static final int MAX_CHAIN_ID = 0xffff;

    /** Lock times from 500 million on are times, and a coinbase's lock time is a height. */
    private static final int MAX_START_HEIGHT = 400_000_000;

    private Network network = Network.BITCOIN_REGTEST;
    private @Nullable ProofOfWork proofOfWork; // null to use the network's algorithm
    PoolClock clock = PoolClock.system();
    Duration transactionInterval = Duration.ofSeconds(30);
    int transactionsPerBlock = 5;
    private int bits = Consensus.POW_LIMIT_BITS;
    private final NavigableMap<Integer, Integer> retargets = new TreeMap<>();
    private int startHeight;
    long seed = 1;
    private @Nullable Long walletSeed;
    private @Nullable Integer coinbaseMaturity; // null to use the network's maturity
    String walletPassphrase = "";
    boolean replacesTransactions;
    private int chainId;
    private @Nullable Path directory;

    RegtestChainBuilder() {}

    /**
     * Sets the network: {@link Network#BITCOIN_REGTEST} (the default), another regtest network, or a coin without one,
     * such as a coin that was read from a definition. Its address formats, subsidy,
     * maturity and segwit setting apply; further coinbase requirements are not enforced.
     */
    public RegtestChainBuilder network(Network regtest) {
        network = regtest;
        return this;
    }

    /** Sets the implementation of the network's algorithm. By default it is looked up by name. */
    public RegtestChainBuilder proofOfWork(ProofOfWork algorithm) {
        proofOfWork = algorithm;
        return this;
    }

    /** Seeds the synthetic transactions: the same seed and calls give the same transactions. Default: 1. */
    public RegtestChainBuilder seed(long value) {
        seed = value;
        return this;
    }

    /**
     * Seeds the wallet's keys. Default: the value of {@link #seed(long)}. Chains that exchange blocks need the same seed but
     * different wallet seeds.
     */
    public RegtestChainBuilder walletSeed(long value) {
        walletSeed = value;
        return this;
    }

    /** Sets the number of synthetic transactions per block, 0 to {@value #MAX_TRANSACTIONS_PER_BLOCK}. Default: 5. */
    public RegtestChainBuilder transactionsPerBlock(int count) {
        transactionsPerBlock = count;
        return this;
    }

    /**
     * Enables replace-by-fee (RBF) in the mempool, as in Bitcoin Core but not, by default, in Litecoin Core. Default:
     * off.
     */
    public RegtestChainBuilder replacesTransactions(boolean replaces) {
        replacesTransactions = replaces;
        return this;
    }

    /**
     * Sets the interval at which further transactions arrive on the same tip, up to twice the number per block.
     * Default: 30 seconds.
     */
    public RegtestChainBuilder transactionInterval(Duration interval) {
        transactionInterval = interval;
        return this;
    }

    /** Sets the compact target of the blocks before any {@link #retarget}: {@code 207fffff} (the default) or harder. */
    public RegtestChainBuilder bits(int compact) {
        bits = compact;
        return this;
    }

    /** Changes the compact target for the block at this height and all later ones. Call it once for each change. */
    public RegtestChainBuilder retarget(int height, int compact) {
        retargets.put(height, compact);
        return this;
    }

    /**
     * Sets the height of the new chain's tip, for example to just before a halving. The last 144 blocks up to that
     * tip are placeholders that cannot be reorganised, and only the genesis block exists before them. Default: 0.
     */
    public RegtestChainBuilder startHeight(int height) {
        startHeight = height;
        return this;
    }

    /**
     * Sets the confirmations after which a coinbase may be spent, from 1 up to the network's own maturity, which is the
     * default.
     */
    public RegtestChainBuilder coinbaseMaturity(int confirmations) {
        coinbaseMaturity = confirmations;
        return this;
    }

    /**
     * Enables merged mining (AuxPoW) with this chain ID, 1 to 65535; Dogecoin's is 98. The server then offers {@code
     * createauxblock} and {@code submitauxblock}. Default: disabled.
     */
    public RegtestChainBuilder mergedChainId(int id) {
        chainId = id;
        return this;
    }

    /** Encrypts the wallet, so that signing requires {@code walletpassphrase} first. Default: not encrypted. */
    public RegtestChainBuilder walletPassphrase(String passphrase) {
        walletPassphrase = passphrase;
        return this;
    }

    /**
     * Persists the chain in a directory, which is created if missing. An existing chain resumes where it stopped, and
     * requires the settings that it was created with. Blocks, sent transactions and the wallet's keys are kept; output
     * locks are not, as in a daemon. Close the chain to release the directory.
     */
    public RegtestChainBuilder directory(Path directory) {
        this.directory = directory;
        return this;
    }

    /** Sets the time source, for tests. The default is the system clock. */
    public RegtestChainBuilder clock(PoolClock clock) {
        this.clock = clock;
        return this;
    }

    /**
     * Builds the chain.
     *
     * @throws ConfigurationException listing every error, or if the directory cannot be used
     */
    public RegtestChain build() {
        ConfigChecks checks = new ConfigChecks("");
        checkNetwork(checks);
        checkBits(checks, "bits", bits);
        retargets.forEach((height, compact) -> {
            checks.range("retarget", height, 1, Integer.MAX_VALUE);
            checkBits(checks, "retarget", compact);
        });
        checks.range("startHeight", startHeight, 0, MAX_START_HEIGHT);
        checks.range("transactionsPerBlock", transactionsPerBlock, 0, MAX_TRANSACTIONS_PER_BLOCK);
        boolean isPositive = transactionInterval.compareTo(Duration.ZERO) > 0;
        checks.require(isPositive, "transactionInterval", "is not positive", "Choose a duration of a few seconds");
        int maxMaturity = network.rules().coinbaseMaturity();
        checks.range("coinbaseMaturity", consensus().coinbaseMaturity(), 1, maxMaturity);
        checks.range("mergedChainId", chainId, 0, MAX_CHAIN_ID);
        checks.throwIfAny();
        return open();
    }

    /** Opens the chain without validating the settings. */
    RegtestChain open() {
        if (directory == null) {
            return new RegtestChain(this, null);
        }
        ChainLog log = ChainLog.open(directory, identity());
        return SafeClose.onFailure(log::close, () -> new RegtestChain(this, log));
    }

    Consensus consensus() {
        int maturity = coinbaseMaturity == null ? network.rules().coinbaseMaturity() : coinbaseMaturity;
        NavigableMap<Integer, Integer> bitsByHeight = new TreeMap<>(retargets);
        bitsByHeight.put(0, bits);
        return new Consensus(network, startHeight, bitsByHeight, maturity, chainId);
    }

    ProofOfWork algorithm() {
        return proofOfWork == null ? ProofOfWorks.of(network) : ProofOfWorks.on(network, proofOfWork);
    }

    long effectiveWalletSeed() {
        return walletSeed == null ? seed : walletSeed;
    }

    /**
     * Returns the settings that must never change for a persisted chain, by name. Its blocks are valid only with these
     * values.
     */
    private Map<String, String> identity() {
        Map<String, String> identity = new LinkedHashMap<>();
        identity.put("network", network.name());
        identity.put("genesis", network.genesis().toString());
        identity.put("algorithm", algorithm().name());
        identity.put("bits", Integer.toHexString(bits));
        retargets.forEach((height, compact) -> identity.put("bitsFrom" + height, Integer.toHexString(compact)));
        if (startHeight != 0) {
            identity.put("startHeight", Integer.toString(startHeight));
        }
        identity.put("coinbaseMaturity", Integer.toString(consensus().coinbaseMaturity()));
        if (chainId != 0) {
            identity.put("chainId", Integer.toString(chainId));
        }
        identity.put("seed", Long.toString(seed));
        identity.put("transactionsPerBlock", Integer.toString(transactionsPerBlock));
        if (effectiveWalletSeed() != seed) {
            identity.put("walletSeed", Long.toString(effectiveWalletSeed()));
        }
        return identity;
    }

    private void checkNetwork(ConfigChecks checks) {
        String name = network.name();
        String regtest = name.replaceFirst("-testnet\\d*$", "") + "-regtest";
        ChainRules.Landmark landmark = network.rules().landmark();
        if (Network.named(regtest).isPresent()) {
            checks.add("network", name + " has its own regtest network", "Choose " + regtest);
        } else if (landmark != null) {
            String problem = name + " is identified by its block " + landmark.height()
                    + ", which a simulated chain cannot reproduce";
            checks.add("network", problem, "Describe " + regtest + " without the line block");
        } else if (network.rules().decimals() != Json.COIN_DECIMALS) {
            String problem =
                    name + " writes amounts with " + network.rules().decimals() + " decimals, this chain with 8";
            checks.add("network", problem, "Try it with its own daemon");
        }
        if (proofOfWork != null && !network.algorithm().equals(proofOfWork.name())) {
            checks.add(
                    "proofOfWork",
                    proofOfWork.name() + " is not the algorithm of " + network.name(),
                    "Pass one called " + network.algorithm());
        }
    }

    private static void checkBits(ConfigChecks checks, String setting, int compact) {
        checks.require(
                Calls.falseIfInvalid(() -> Target.ofCompact(compact).compareTo(Consensus.POW_LIMIT) <= 0),
                setting,
                Hex.encode8(compact) + " is not a valid target, or is easier than regtest allows",
                "Choose 207fffff or a smaller target");
    }
}
