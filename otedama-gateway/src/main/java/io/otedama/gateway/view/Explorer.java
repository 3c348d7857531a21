package io.otedama.gateway.view;

import io.otedama.error.ConfigurationException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Links into a block explorer. Each is a URL in which {@code {id}} stands for the block hash, transaction ID or address.
 */
public record Explorer(String block, String transaction, String address) {
    private static final String ID = "{id}";

    private static final Map<String, Explorer> BY_CHAIN = Map.of(
            "bitcoin", at("https://mempool.space"),
            "bitcoin-testnet3", at("https://mempool.space/testnet"),
            "bitcoin-testnet4", at("https://mempool.space/testnet4"),
            "litecoin", at("https://litecoinspace.org"),
            "litecoin-testnet", at("https://litecoinspace.org/testnet"),
            "dogecoin", at("https://blockchair.com/dogecoin"),
            "bitcoin-cash", at("https://blockchair.com/bitcoin-cash"),
            "ecash", at("https://blockchair.com/ecash"),
            "dash", at("https://blockchair.com/dash"));

    /**
     * @throws ConfigurationException if a link is not an HTTP(S) URL that contains {@code {id}}
     */
    public Explorer {
        List.of(block, transaction, address).forEach(Explorer::requireLink);
    }

    /**
     * Returns the link unchanged.
     *
     * @throws ConfigurationException if it is not an HTTP(S) URL that contains {@code {id}}
     */
    public static String requireLink(String link) {
        if (!PoolCard.isWebAddress(link) || !link.contains(ID)) {
            throw new ConfigurationException(
                    "dashboard.explorers",
                    "is not an explorer URL",
                    "Write url as https://mempool.space, and a single link as https://mempool.space/tx/" + ID);
        }
        return link;
    }

    /** Returns the links of an explorer with the usual paths {@code /block/}, {@code /tx/} and {@code /address/}, or Blockchair's. */
    public static Explorer at(String url) {
        String base = url.replaceFirst("/+$", "");
        String transaction = base.contains("://blockchair.com/") ? "/transaction/" : "/tx/";
        return new Explorer(base + "/block/" + ID, base + transaction + ID, base + "/address/" + ID);
    }

    /** Returns the default for a chain; empty for regtests and chains without one. */
    static Optional<Explorer> ofChain(String chain) {
        return Optional.ofNullable(BY_CHAIN.get(chain));
    }
}
