package io.otedama.pool.settings;

import io.otedama.MergedCoin;
import io.otedama.chain.Network;
import io.otedama.node.CoreNodeBuilder;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.payment.PaymentPolicy;
import io.otedama.pool.input.Section;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A coin that is mined along with the pool's own. Shows no secret.
 *
 * @param key of the coin in the settings
 * @param nodes daemons of it, in order of preference
 * @param address of it, where its rewards go
 * @param wallet pays miners who have named an address there; null: nobody does
 */
public record MergedSettings(
        String key,
        Network chain,
        List<NodeEndpoint> nodes,
        String address,
        @Nullable PayingWallet wallet) {
    public MergedSettings {
        nodes = List.copyOf(nodes);
    }

    /**
     * @param data null: there is none
     */
    public MergedCoin open(@Nullable Path data) {
        CoreNodeBuilder builder = NodeReader.builder(nodes, List.of()).network(chain);
        MergedCoin coin = MergedCoin.of(chain, builder.buildMerged(), address);
        return wallet == null ? coin : coin.paidFrom(wallet.open(data, chain), wallet.policy());
    }

    /** Reads {@code merged}; a coin without a chain or an address is left out. */
    static List<MergedSettings> read(Section root) {
        return root
                .sections("merged", "chain", "Write chain, nodes and address of the coin below it, indented")
                .stream()
                .map(MergedSettings::coin)
                .filter(Objects::nonNull)
                .toList();
    }

    private static @Nullable MergedSettings coin(Section section) {
        Network chain = chain(section);
        List<NodeEndpoint> nodes = NodeReader.nodes(section);
        String address = section.text("address");
        PaymentPolicy usual = chain == null ? MergedCoin.defaultPayments() : MergedCoin.defaultPayments(chain);
        PayingWallet wallet = PayingWallet.read(section, usual, true);
        section.require("address", "Give the address that this coin's rewards go to");
        section.end();
        return chain == null || address == null
                ? null
                : new MergedSettings(section.key(), chain, nodes, address, wallet);
    }

    /** By name or ticker. */
    private static @Nullable Network chain(Section section) {
        List<Network> possible = Network.known().stream()
                .filter(network -> network.rules().chainId().isPresent())
                .toList();
        String remedy = "Write one of " + possible.stream().map(Network::name).toList();
        section.require("chain", remedy);
        String name = section.word("chain");
        Optional<Network> found = possible.stream()
                .filter(network -> network.name().equalsIgnoreCase(name)
                        || (!network.test() && network.rules().ticker().equalsIgnoreCase(name)))
                .findFirst();
        if (name != null && found.isEmpty()) {
            section.wrong("chain", "is no coin that can be mined along", remedy);
        }
        return found.orElse(null);
    }
}
