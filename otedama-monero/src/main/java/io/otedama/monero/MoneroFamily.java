package io.otedama.monero;

import io.otedama.chain.AddressFormat;
import io.otedama.chain.ChainRules;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.family.CoinFamily;
import io.otedama.monero.chain.BlockBlob;
import io.otedama.monero.chain.MoneroAddresses;
import io.otedama.monero.node.MoneroNode;
import io.otedama.monero.protocol.XmrigDialog;
import io.otedama.monero.randomx.RandomX;
import io.otedama.monero.wallet.MoneroWallet;
import io.otedama.plugin.PluginParameters;
import io.otedama.session.LineProtocol;
import io.otedama.session.VardiffConfig;
import io.otedama.spi.CoinNode;
import io.otedama.spi.PoolClock;
import io.otedama.spi.Wallet;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The Monero coin family: xmrig's protocol, RandomX, {@code monerod} and its wallet. It needs the system's {@code
 * librandomx}. Thread-safe.
 *
 * <p>Parameters: {@code mode} is {@code light} (the default) or {@code fast}; {@code library} is the path of {@code
 * librandomx} if the system does not find it.
 */
public final class MoneroFamily implements CoinFamily {
    private static final MoneroFamily INSTANCE = new MoneroFamily();
    private static final String MAINNET_GENESIS = "418015bb9ae982a1975da7d79277c2705727a56894ba0fb246adaabb1f4632e3";
    private static final long UNITS_PER_XMR = 1_000_000_000_000L;

    /** The main network has been in tail emission since 2022. */
    public static final Network MAINNET = network("monero", MAINNET_GENESIS, UNITS_PER_XMR * 6 / 10);

    public static final Network TESTNET =
            network("monero-testnet", "48ca7cd3c8de5b6a4d53d2861fbdaedca141553559f9be9520068053cda8430b", 0);
    public static final Network STAGENET =
            network("monero-stagenet", "76ee3cc98646292206cd3e86f74d88b4dcc1d937088645e9b0cbca84b7ce74eb", 0);

    /**
     * The chain of {@code monerod --regtest}. It starts with the main network's first block, so journals identify it by
     * the SHA-256 of its name instead.
     */
    public static final Network REGTEST =
            network("monero-regtest", "064c5212e745480c7df9f69d48d6cd2697216de2b01a1ded504f41ede7fc8a45", 0);

    /** The networks by the {@code nettype} that a daemon reports. */
    private static final Map<String, Network> BY_TYPE =
            Map.of("mainnet", MAINNET, "testnet", TESTNET, "stagenet", STAGENET, "fakechain", REGTEST);

    /** Called by {@link java.util.ServiceLoader}. All instances are equivalent. */
    public MoneroFamily() {}

    private static Network network(String name, String id, long subsidy) {
        ChainRules.Fees fees = new ChainRules.Fees(UNITS_PER_XMR / 100, UNITS_PER_XMR / 10_000);
        ChainRules rules = ChainRules.ofFamily(INSTANCE, "XMR", "randomx", 60, 120, subsidy, fees);
        return Network.ofFamily(name, Hash256.ofDisplay(id), !name.equals("monero"), rules);
    }

    @Override
    public String name() {
        return "monero";
    }

    @Override
    public int decimals() {
        return 12;
    }

    /**
     * Returns 2^48 / 0xffff, the expected number of hashes at Bitcoin's difficulty 1; Monero's difficulty counts
     * hashes.
     */
    @Override
    public long shareMultiplier() {
        return 4_295_032_833L;
    }

    /** Returns 20, because the main network had an 18-block reorganisation in September 2025. */
    @Override
    public int paymentConfirmations() {
        return 20;
    }

    @Override
    public List<Network> networks() {
        return List.of(MAINNET, TESTNET, STAGENET, REGTEST);
    }

    @Override
    public AddressFormat addresses(Network network) {
        if (network.id().equals(TESTNET.id())) {
            return MoneroAddresses.TESTNET;
        }
        return network.id().equals(STAGENET.id()) ? MoneroAddresses.STAGENET : MoneroAddresses.MAINNET;
    }

    @Override
    public Optional<Hash256> parentOf(byte[] block) {
        try {
            return Optional.of(BlockBlob.parentOf(block));
        } catch (IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    @Override
    public LineProtocol protocol() {
        return XmrigDialog::new;
    }

    /**
     * Targets one share per miner every 30 seconds, which keeps verification cheap. The initial difficulty suits a CPU
     * of about 2 kH/s.
     */
    @Override
    public VardiffConfig vardiff() {
        return new VardiffConfig(Duration.ofSeconds(30), Difficulty.of(65_536));
    }

    /** Creates a daemon adapter that verifies shares in light mode with the system's library. */
    public CoinNode node(List<URI> daemons, String poolAddress) {
        return node(daemons, poolAddress, new PluginParameters("family." + name(), Map.of()));
    }

    @Override
    public CoinNode node(List<URI> daemons, String poolAddress, PluginParameters parameters) {
        RandomX.Mode mode =
                RandomX.Mode.valueOf(parameters.choice("mode", "light", "fast").toUpperCase(Locale.ROOT));
        String library = parameters.text("library", RandomX.SYSTEM_LIBRARY);
        return new MoneroNode(daemons, poolAddress, BY_TYPE, () -> new RandomX(library, mode));
    }

    /**
     * Creates an adapter for {@code monero-wallet-rpc}, which queries the daemons for the status of its transactions.
     */
    public Wallet wallet(URI wallet, List<URI> daemons, Network network) {
        String type = BY_TYPE.entrySet().stream()
                .filter(entry -> entry.getValue().id().equals(network.id()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(network.name() + " is not a Monero network"));
        return new MoneroWallet(wallet, daemons, type, addresses(network), PoolClock.system());
    }

    @Override
    public Wallet wallet(URI wallet, List<URI> daemons, Network network, PluginParameters parameters) {
        return wallet(wallet, daemons, network);
    }
}
