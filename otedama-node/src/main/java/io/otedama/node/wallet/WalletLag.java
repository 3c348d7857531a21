package io.otedama.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.otedama.chain.Hash256;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds out whether the wallet has seen all of its chain: what is in blocks that it lacks, it may have sent itself. */
record WalletLag(WalletRpc rpc) {
    private static final String BEHIND = "the wallet is behind its chain: payments wait until its daemon ";

    /**
     * @param newest a block that somebody knows; one that the daemon knows, too, is not waited for, be it orphaned
     * @return empty when it has seen everything, or its user may not ask
     */
    Optional<String> explain(@Nullable Hash256 newest, int height) {
        JsonNode chain = ask("getblockchaininfo");
        int blocks = chain.path("blocks").asInt(Integer.MAX_VALUE);
        if (lacksBlocks(chain) || (isPublic(chain) && isAlone())) {
            return Optional.of(BEHIND + rpc.name() + " has read all blocks, " + blocks + " of "
                    + Math.max(blocks, chain.path("headers").asInt()) + " so far");
        }
        JsonNode scan = ask("getwalletinfo").path("scanning");
        if (scan.isObject()) {
            return Optional.of(BEHIND + rpc.name() + " has read the blocks again for it, "
                    + (int) (100 * scan.path("progress").asDouble()) + " % so far");
        }
        return newest == null || blocks >= height || rpc.knowsBlock(newest)
                ? Optional.empty()
                : Optional.of(
                        BEHIND + rpc.name() + " has block " + height + ", which the pool knows; it has " + blocks);
    }

    boolean lacksBlocks() {
        return lacksBlocks(ask("getblockchaininfo"));
    }

    private boolean lacksBlocks(JsonNode chain) {
        int blocks = chain.path("blocks").asInt();
        return (isPublic(chain) && chain.path("initialblockdownload").asBoolean())
                || (blocks < chain.path("headers").asInt() && isLongerChainKnown(blocks));
    }

    /** A regtest may have old blocks, and nobody else. */
    private static boolean isPublic(JsonNode chain) {
        return !chain.path("chain").asText().equals("regtest");
    }

    /** Whoever has just started knows of no newer blocks before others have told it. */
    private boolean isAlone() {
        return ask("getnetworkinfo").path("connections").asInt(1) == 0;
    }

    /** Headers of a chain that the daemon has found invalid stay counted. */
    private boolean isLongerChainKnown(int blocks) {
        JsonNode tips = ask("getchaintips");
        boolean isLonger = tips.isEmpty();
        for (JsonNode tip : tips) {
            String status = tip.path("status").asText();
            isLonger |= tip.path("height").asInt() > blocks
                    && (status.equals("headers-only") || status.equals("valid-headers"));
        }
        return isLonger;
    }

    /** What the user may not ask is missing. */
    private JsonNode ask(String method) {
        return WalletRpc.unlessRefused(() -> rpc.call(method), MissingNode.getInstance());
    }
}
