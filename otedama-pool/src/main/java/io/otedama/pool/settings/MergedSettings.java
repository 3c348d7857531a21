package io.otedama.pool.settings;

import io.otedama.MergedCoin;
import io.otedama.chain.Network;
import io.otedama.node.CoreNodeBuilder;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.input.NamedEntries;
import io.otedama.pool.input.Section;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One entry of {@code merged}: an auxiliary chain that is merge-mined with the pool's own. Its {@code toString}
 * reveals no secret.
 *
 * @param key the entry's key in error messages, such as {@code merged[0]}
 * @param nodes the auxiliary chain's daemons, in order of preference
 * @param address the address on the auxiliary chain that receives its block rewards; on a regional server, empty
 *     until it has the main pool's settings
 * @param wallet pays the miners who gave an address on this chain; null if the pool does not pay
 */
public record MergedSettings(
        String key,
        Network chain,
        List<NodeEndpoint> nodes,
        String address,
        @Nullable PayingWallet wallet) {
    /** The {@code merged} list, whose entries are identified by their chain's name or ticker. */
    public static final NamedEntries ENTRIES = new NamedEntries(
            "merged", "chain", name -> find(name).map(Network::name).orElse(name), Map.of());

    public MergedSettings {
        nodes = List.copyOf(nodes);
    }

    /**
     * Opens the coin's node and wallet.
     *
     * @param data the data directory; null if there is none
     */
    public MergedCoin open(@Nullable Path data) {
        CoreNodeBuilder builder = NodeReader.builder(nodes, List.of()).network(chain);
        MergedCoin coin = MergedCoin.of(chain, builder.buildMerged(), address);
        return wallet == null ? coin : coin.paidFrom(wallet.open(data, chain), wallet.policy());
    }

    /** Reads {@code merged}; a coin without a chain or an address is left out. */
    static List<MergedSettings> read(Section root) {
        return root.sections("merged", "chain", "Give each entry the keys chain, nodes and address, indented").stream()
                .map(section -> coin(section, RegionSettings.isSet(root)))
                .filter(Objects::nonNull)
                .toList();
    }

    private static @Nullable MergedSettings coin(Section section, boolean isRegionalServer) {
        if (isRegionalServer) {
            MainPoolKeys.rejectInCoin(section);
        }
        Network chain = chain(section);
        List<NodeEndpoint> nodes = NodeReader.nodes(section);
        String address = isRegionalServer ? "" : section.text("address");
        PaymentPolicy defaults = chain == null ? MergedCoin.defaultPayments() : MergedCoin.defaultPayments(chain);
        PayingWallet wallet = PayingWallet.read(section, defaults);
        if (!isRegionalServer) {
            section.require("address", "Give the address that this coin's rewards go to");
        }
        section.end();
        return chain == null || address == null
                ? null
                : new MergedSettings(section.key(), chain, nodes, address, wallet);
    }

    private static @Nullable Network chain(Section section) {
        String remedy = "Write one of " + mergeable().map(Network::name).toList();
        section.require("chain", remedy);
        String name = section.word("chain");
        Optional<Network> found = find(name);
        if (name != null && found.isEmpty()) {
            section.addProblem("chain", "is not a chain that supports merged mining", remedy);
        }
        return found.orElse(null);
    }

    private static Optional<Network> find(@Nullable String nameOrTicker) {
        return mergeable()
                .filter(network -> network.name().equalsIgnoreCase(nameOrTicker)
                        || (!network.test() && network.rules().ticker().equalsIgnoreCase(nameOrTicker)))
                .findFirst();
    }

    private static Stream<Network> mergeable() {
        return Network.known().stream()
                .filter(network -> network.rules().chainId().isPresent());
    }
}
