package io.otedama.examples.settings;

import io.otedama.MergedCoin;
import io.otedama.chain.Network;
import io.otedama.examples.input.Problems;
import io.otedama.examples.input.Section;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.payment.PaymentPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads {@code merged}: coins that are mined along. */
record MergedReader(Section root, Problems problems) {
    private static final String MERGED = "merged";

    List<MergedSettings> read() {
        List<MergedSettings> coins = new ArrayList<>();

        for (Section section :
                root.sections(MERGED, "chain", "Write chain, nodes and address of the coin below it, indented")) {
            MergedSettings coin = coin(section);
            section.end();
            if (coin != null) {

                coins.add(coin);
            }
        }
        return coins;
    }

    private @Nullable MergedSettings coin(Section section) {
        Network chain = chain(section);
        List<NodeEndpoint> nodes = NodeReader.nodes(section);
        String address = section.text("address");
        PaymentPolicy usual = chain == null ? MergedCoin.defaultPayments() : MergedCoin.defaultPayments(chain);
        PayingWallet wallet = WalletReader.read(section, usual, true, problems);
        section.require("address", "Give the address that this coin's rewards go to");
        return chain == null || address == null
                ? null
                : new MergedSettings(section.key(), chain, nodes, address, wallet);
    }

    private static @Nullable Network chain(Section section) {
        section.require("chain", "Write one of " + names());
        String name = section.word("chain");
        Optional<Network> found = name == null ? Optional.empty() : chain(name);
        if (name != null && found.isEmpty()) {
            section.wrong("chain", "is no coin that can be mined along", "Write one of " + names());
        }
        return found.orElse(null);
    }

    /** The coin of that name or ticker, if it can be mined along. */
    static Optional<Network> chain(String name) {
        return Network.known().stream()
                .filter(network -> network.rules().chainId().isPresent())
                .filter(network -> network.name().equalsIgnoreCase(name)
                        || (!network.test() && network.rules().ticker().equalsIgnoreCase(name)))
                .findFirst();
    }

    static List<String> names() {
        return Network.known().stream()
                .filter(network -> network.rules().chainId().isPresent())
                .map(Network::name)
                .toList();
    }
}
