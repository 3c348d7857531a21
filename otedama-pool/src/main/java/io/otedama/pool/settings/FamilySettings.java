package io.otedama.pool.settings;

import io.otedama.PoolConfig;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.error.ErrorHandler;
import io.otedama.family.CoinFamilies;
import io.otedama.family.CoinFamily;
import io.otedama.internal.Log;
import io.otedama.internal.UrlAuthority;
import io.otedama.payment.PaymentPolicy;
import io.otedama.plugin.PluginParameters;
import io.otedama.pool.input.Section;
import io.otedama.session.VardiffConfig;
import io.otedama.spi.CoinNode;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a pool that mines a coin not derived from Bitcoin, such as Monero, through a {@link CoinFamily}: the
 * {@code family} key, and the {@code nodes} and {@code wallet} that the family's own adapters connect to. Its {@code
 * toString} reveals no secret.
 *
 * @param parameters what follows the family's name, as in {@code monero:mode=fast}
 * @param daemons with their credentials; empty if the application supplies the node as an object
 * @param walletUrl with its credentials; null if the settings name no wallet
 * @param payments the payment policy for that wallet
 */
public record FamilySettings(
        CoinFamily family,
        Map<String, String> parameters,
        List<URI> daemons,
        @Nullable URI walletUrl,
        PaymentPolicy payments)
        implements CoinSettings {
    static final String KEY = "family";

    private static final String WALLET = "wallet";
    private static final String NO_SIGNER = "the signer reads only Bitcoin-style transactions";
    private static final Log LOG = Log.of(FamilySettings.class);

    /** Keys that only Bitcoin-like chains support, each with the reason. */
    private static final Map<String, String> BITCOIN_ONLY = Map.ofEntries(
            Map.entry("sv2", "Stratum V2 carries only Bitcoin block headers"),
            Map.entry("templateProvider", "a Template Provider serves only Bitcoin templates"),
            Map.entry("merged", "merged mining needs a Bitcoin-style coinbase and header"),
            Map.entry("upstreams", "upstream pools are reached over Bitcoin's Stratum V1 or V2"),
            Map.entry("federation", "peer pools relay only Bitcoin-style blocks"),
            Map.entry("zmq", "the family's daemons are polled"),
            Map.entry("emptyBlocks", "only the daemon can build the family's blocks"),
            Map.entry("coinbaseTag", "the daemon builds the coinbase"),
            Map.entry("algorithm", "the family determines the proof of work"),
            Map.entry(SignerUrl.KEY_FILE, NO_SIGNER),
            Map.entry("walletPassphrase", "the wallet must already be open"));

    public FamilySettings {
        parameters = Map.copyOf(parameters);
        daemons = List.copyOf(daemons);
    }

    /**
     * Reads the family that the {@code family} key names, and its daemons; empty if the key names none.
     *
     * @throws io.otedama.error.ConfigurationException if there is no such family
     */
    static Optional<FamilySettings> readNamed(Section root, CustomParts custom) {
        if (!root.has(KEY)) {
            return Optional.empty();
        }
        PluginChoice.Spec spec = PluginChoice.single(root, KEY);
        CoinFamily family = spec == null ? null : root.attempt(KEY, () -> CoinFamilies.named(spec.name()));
        if (spec == null || family == null) {
            root.problems().throwIfAny();
            return Optional.empty();
        }
        unsupportedKeys(root, family).forEach((key, problem) -> root.addProblem(key, problem, "Remove it"));
        return Optional.of(withoutWallet(family, spec.parameters(), custom.node() == null ? daemons(root) : List.of()));
    }

    /**
     * Takes the family from the application's node object; empty without one, or if it is Bitcoin-like. Unsupported keys
     * only cause a warning here: a pool can start with some of them, and the engine rejects the others.
     */
    static Optional<FamilySettings> readForNode(Section root, CustomParts custom) {
        return custom.familyOfNode(root.text("address"), RegionSettings.isSet(root))
                .map(family -> {
                    unsupportedKeys(root, family)
                            .forEach((key, problem) -> LOG.warn("The setting {} {}. Remove it", key, problem));
                    if (root.has(WALLET)) {
                        root.addProblem(
                                WALLET,
                                "cannot be given by URL when the " + family.name() + " node is passed as an object",
                                "Set family to " + family.name()
                                        + " and give the nodes by URL, or pass the wallet as an object too");
                    }
                    return withoutWallet(family, Map.of(), List.of());
                });
    }

    private static FamilySettings withoutWallet(CoinFamily family, Map<String, String> parameters, List<URI> daemons) {
        return new FamilySettings(family, parameters, daemons, null, PaymentPolicy.defaults(chainOf(family, null)));
    }

    /** Returns the problem with each key that is set although the family cannot support it. */
    private static Map<String, String> unsupportedKeys(Section root, CoinFamily family) {
        Map<String, String> problems = new TreeMap<>();
        BITCOIN_ONLY.forEach((key, reason) -> {
            if (root.has(key)) {
                problems.put(key, "is not available with family " + family.name() + ": " + reason);
            }
        });
        return problems;
    }

    @Override
    public FamilySettings readWallet(Section root) {
        if (!root.has(WALLET)) {
            root.rejectWithout("a wallet", "Set wallet", "payments");
            return this;
        }
        if (SignerUrl.isSigner(root.exact(WALLET))) {
            root.forbid(
                    "cannot be a signer with family " + family.name() + ": " + NO_SIGNER,
                    "Name the wallet itself, as " + FamilyUrl.FORM,
                    WALLET);
        }
        URI url = FamilyUrl.read(root, WALLET, root.exact(WALLET));
        PaymentPolicy defaults = PaymentPolicy.defaults(chainOf(family, root.text("address")));
        return new FamilySettings(family, parameters, daemons, url, PayingWallet.readChecked(root, defaults));
    }

    private static List<URI> daemons(Section root) {
        List<?> elements = root.elements("nodes", "url");
        if (elements.isEmpty()) {
            root.addProblem("nodes", "is missing", "Name at least one daemon as " + FamilyUrl.FORM);
        }
        List<URI> daemons = new ArrayList<>();
        for (int i = 0; i < elements.size(); i++) {
            Object element = elements.get(i);
            Section node = root.element(
                    "nodes", i, element instanceof Map<?, ?> map ? map : Map.of("url", String.valueOf(element)));
            URI url = FamilyUrl.ofSection(node);
            node.end();
            if (url != null) {
                daemons.add(url);
            }
        }
        return daemons;
    }

    /** Reports the parameters that the family rejects. Creates the adapters to find out, but does not connect. */
    @Override
    public void validate(Section root, @Nullable String poolAddress) {
        if (daemons.isEmpty()) {
            return;
        }
        PluginParameters read = newParameters();
        root.problems().attempt(key -> key, () -> {
            family.node(daemons, Objects.toString(poolAddress, ""), read).close();
            return read;
        });
        root.problems().addForNewKeys(read.problems());
    }

    @Override
    public Optional<Network> expectedChain(@Nullable String poolAddress) {
        return Optional.of(chainOf(family, poolAddress));
    }

    /** Returns the first of the family's networks that the address belongs to, or else its first network. */
    private static Network chainOf(CoinFamily family, @Nullable String address) {
        return family.networks().stream()
                .filter(chain -> address != null && Address.isValid(address, chain))
                .findFirst()
                .orElse(family.networks().get(0));
    }

    @Override
    public VardiffConfig defaultVardiff() {
        return family.vardiff();
    }

    @Override
    public List<String> nodeNames() {
        return daemons.stream().map(FamilySettings::nameOf).toList();
    }

    @Override
    public @Nullable WalletSettings wallet() {
        return walletUrl == null ? null : new FamilyWallet(this, walletUrl, payments);
    }

    @Override
    public Map<String, String> selectingKeys() {
        return Map.of(KEY, family.name());
    }

    @Override
    public CoinNode openNode(PoolConfig engine, UpstreamSettings upstreams, ErrorHandler errors) {
        return openNode(Objects.requireNonNull(engine.payoutAddress()));
    }

    PluginParameters newParameters() {
        return new PluginParameters(KEY + "." + family.name(), parameters);
    }

    /** Creates the daemon adapter, which the caller starts and closes. */
    public CoinNode openNode(String poolAddress) {
        return family.node(daemons, poolAddress, newParameters());
    }

    /** Returns these settings with only one of the daemons. */
    public FamilySettings withOnly(URI daemon) {
        return new FamilySettings(family, parameters, List.of(daemon), walletUrl, payments);
    }

    /** Returns a URL's host and port, without its credentials. */
    static String nameOf(URI url) {
        return UrlAuthority.of(url).map(UrlAuthority::toString).orElse("a URL without a host and a port");
    }

    @Override
    public String toString() {
        return family.name() + " at " + String.join(", ", nodeNames());
    }
}
