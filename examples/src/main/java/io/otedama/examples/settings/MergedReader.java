package io.otedama.examples.settings;

import io.otedama.MergedCoin;
import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.error.AddressException;
import io.otedama.examples.input.Problems;
import io.otedama.examples.input.Section;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.payment.PaymentPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads {@code merged}: coins that are mined along. */
record MergedReader(Section root, Problems problems) {
    private static final String MERGED = "merged";

    List<MergedSettings> read() {
        List<MergedSettings> coins = new ArrayList<>();
        Map<Integer, String> ids = new HashMap<>();
        Set<String> tickers = new HashSet<>();
        for (Section section :
                root.sections(MERGED, "chain", "Write chain, nodes and address of the coin below it, indented")) {
            MergedSettings coin = coin(section);
            section.end();
            if (coin != null) {
                checkId(coin.chain(), section.key(), ids);
                checkTicker(coin.chain(), section.key(), tickers);
                coins.add(coin);
            }
        }
        return coins;
    }

    /** @param ids of the coins before it, with their keys */
    private void checkId(Network chain, String key, Map<Integer, String> ids) {
        int id = chain.rules().chainId().orElseThrow();
        String other = ids.putIfAbsent(id, key);
        if (other != null) {
            problems.add(
                    key,
                    "has chain id " + id + ", as " + other + " has",
                    "Leave one of them out; several daemons of one chain belong into its nodes");
        }
    }

    /** @param taken by the coins before it */
    private void checkTicker(Network chain, String key, Set<String> taken) {
        String ticker = chain.rules().ticker();
        if (!ticker.equals(ticker.toUpperCase(Locale.ROOT))) { // the word for a coin that has none
            problems.add(
                    key,
                    "has no ticker, by which miners name their addresses",
                    "Write ticker: and capital letters into the description of " + chain.name());
        } else if (!taken.add(ticker)) {
            problems.add(key, "has the ticker " + ticker + ", as another coin has", "Leave one of them out");
        }
    }

    private @Nullable MergedSettings coin(Section section) {
        Network chain = chain(section);
        List<NodeEndpoint> nodes = NodeReader.nodes(section);
        String address = section.text("address");
        PaymentPolicy usual = chain == null ? MergedCoin.defaultPayments() : MergedCoin.defaultPayments(chain);
        PayingWallet wallet = WalletReader.read(section, usual, true, problems);
        section.require("address", "Give the address that this coin's rewards go to");
        if (chain == null || address == null) {
            return null;
        }
        try {
            var unused = Address.parse(address, chain);
        } catch (AddressException e) {
            section.wrong("address", String.valueOf(e.getMessage()), "Give an address of " + chain.name());
        }
        return new MergedSettings(chain, nodes, address, wallet);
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
