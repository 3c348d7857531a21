package io.otedama.pool.settings;

import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.family.CoinFamilies;
import io.otedama.family.CoinFamily;
import io.otedama.internal.UrlAuthority;
import io.otedama.payment.PaymentPolicy;
import io.otedama.plugin.PluginParameters;
import io.otedama.pool.input.Section;
import io.otedama.spi.CoinNode;
import io.otedama.spi.Wallet;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The settings of a pool that mines a coin not derived from Bitcoin, such as Monero, through a {@link CoinFamily}: the
 * {@code family} key, and the {@code nodes} and {@code wallet} that the family's own adapters connect to. Its {@code
 * toString} reveals no secret.
 *
 * @param parameters what follows the family's name, as in {@code monero:mode=fast}
 * @param daemons with their credentials
 * @param wallet with its credentials; null if the pool sends no payments
 * @param payments the payment policy
 */
public record FamilySettings(
        CoinFamily family,
        Map<String, String> parameters,
        List<URI> daemons,
        @Nullable URI wallet,
        PaymentPolicy payments) {
    static final String KEY = "family";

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
            Map.entry("walletPassphrase", "the wallet must already be open"));

    public FamilySettings {
        parameters = Map.copyOf(parameters);
        daemons = List.copyOf(daemons);
    }

    /** Returns null if no family is set, or after noting what is wrong with it. */
    static @Nullable FamilySettings read(Section root, CustomParts custom) {
        PluginChoice.Written written = PluginChoice.single(root, KEY);
        CoinFamily family = written == null ? null : root.attempt(KEY, () -> CoinFamilies.named(written.name()));
        if (written == null || family == null) {
            return null;
        }
        BITCOIN_ONLY.forEach((key, reason) -> {
            if (root.has(key)) {
                root.wrong(key, "is not available with family " + family.name() + ": " + reason, "Remove it");
                root.skip(key);
            }
        });
        PaymentPolicy defaults = PaymentPolicy.defaults(chainOf(family, root.text("address")));
        boolean pays = custom.wallet() == null && root.has("wallet");
        if (custom.wallet() == null && !pays) {
            root.refuseWithout("a wallet", "Set wallet", "payments");
        }
        return new FamilySettings(
                family,
                written.given(),
                custom.node() == null ? daemons(root) : List.of(),
                pays ? FamilyUrl.read(root, "wallet", root.exact("wallet")) : null,
                pays ? PayingWallet.readChecked(root, defaults) : defaults);
    }

    private static List<URI> daemons(Section root) {
        List<?> elements = root.elements("nodes", "url");
        if (elements.isEmpty()) {
            root.wrong("nodes", "is missing", "Name at least one daemon as " + FamilyUrl.FORM);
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

    /** Reports the parameters that the family rejects. It creates the adapters for that, but connects to nothing. */
    void checkParameters(Section root, String poolAddress) {
        if (daemons.isEmpty()) {
            return;
        }
        PluginParameters read = newParameters();
        root.problems().attempt(key -> key, () -> {
            family.node(daemons, poolAddress, read).close();
            return read;
        });
        root.problems().addFurther(read.problems());
    }

    /** Returns the first of the family's networks that the address belongs to, or else its first network. */
    Network chainOf(@Nullable String address) {
        return chainOf(family, address);
    }

    private static Network chainOf(CoinFamily family, @Nullable String address) {
        return family.networks().stream()
                .filter(chain -> address != null && Address.isValid(address, chain))
                .findFirst()
                .orElse(family.networks().get(0));
    }

    private PluginParameters newParameters() {
        return new PluginParameters(KEY + "." + family.name(), parameters);
    }

    /** Creates the daemon adapter, which the caller starts and closes. */
    public CoinNode openNode(String poolAddress) {
        return family.node(daemons, poolAddress, newParameters());
    }

    /** Returns these settings with only one of the daemons. */
    public FamilySettings withOnly(URI daemon) {
        return new FamilySettings(family, parameters, List.of(daemon), wallet, payments);
    }

    /**
     * Creates the wallet adapter. The caller closes it if it is {@link AutoCloseable}.
     *
     * @throws IllegalStateException if no wallet is set
     */
    public Wallet openWallet(Network chain) {
        if (wallet == null) {
            throw new IllegalStateException("no wallet is set");
        }
        return family.wallet(wallet, daemons, chain, newParameters());
    }

    /** Returns a URL's host and port, without its credentials. */
    public static String nameOf(URI url) {
        return UrlAuthority.of(url).map(UrlAuthority::toString).orElse("a URL without a host and a port");
    }

    @Override
    public String toString() {
        return family.name() + " at "
                + daemons.stream().map(FamilySettings::nameOf).collect(Collectors.joining(", "));
    }
}
