package io.otedama.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.otedama.chain.Hash256;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Detects a wallet whose daemon is still syncing or rescanning. Its history is incomplete then, and may lack payments
 * that it made.
 */
final class WalletLag {
    private static final String BEHIND = "the wallet is behind its chain: payouts wait until its daemon ";

    private final WalletRpc rpc;

    WalletLag(WalletRpc rpc) {
        this.rpc = rpc;
    }

    /**
     * Returns why the wallet is behind; empty if it is in sync, or if the RPC user is not permitted to check.
     *
     * @param newest the newest block that the pool knows. It is not waited for if the daemon knows it too, even as an
     *     orphan
     */
    Optional<String> explain(@Nullable Hash256 newest, int height) {
        JsonNode chain = callIfPermitted("getblockchaininfo");
        int blocks = chain.path("blocks").asInt(Integer.MAX_VALUE);
        if (lacksBlocks(chain) || (isPublic(chain) && hasNoPeers())) {
            return Optional.of(BEHIND + rpc.name() + " has synced; it has " + blocks + " of "
                    + Math.max(blocks, chain.path("headers").asInt()) + " blocks");
        }
        JsonNode scan = callIfPermitted("getwalletinfo").path("scanning");
        if (scan.isObject()) {
            return Optional.of(BEHIND + rpc.name() + " has finished its wallet rescan, now at "
                    + (int) (100 * scan.path("progress").asDouble()) + " %");
        }
        return newest == null || blocks >= height || rpc.knowsBlock(newest)
                ? Optional.empty()
                : Optional.of(BEHIND + rpc.name() + " reaches block " + height + ", which the pool has seen; it is at "
                        + blocks);
    }

    /**
     * Returns whether the daemon is in sync and has a block at this height; false if the RPC user is not permitted to
     * check.
     */
    boolean hasReached(int height) {
        JsonNode chain = callIfPermitted("getblockchaininfo");
        return chain.path("blocks").asInt(-1) >= height && !lacksBlocks(chain);
    }

    boolean lacksBlocks() {
        return lacksBlocks(callIfPermitted("getblockchaininfo"));
    }

    private boolean lacksBlocks(JsonNode chain) {
        int blocks = chain.path("blocks").asInt();
        return (isPublic(chain) && chain.path("initialblockdownload").asBoolean())
                || (blocks < chain.path("headers").asInt() && isLongerChainKnown(blocks));
    }

    /** Returns whether the chain is not regtest, which may have old blocks and no peers without being behind. */
    private static boolean isPublic(JsonNode chain) {
        return !chain.path("chain").asText().equals("regtest");
    }

    /** Returns whether the daemon has no peers, in which case it cannot know whether newer blocks exist. */
    private boolean hasNoPeers() {
        return callIfPermitted("getnetworkinfo").path("connections").asInt(1) == 0;
    }

    /**
     * Returns whether the daemon has headers of a longer chain that may be valid. Its header count alone also includes
     * invalid chains, which must not be waited for.
     */
    private boolean isLongerChainKnown(int blocks) {
        JsonNode tips = callIfPermitted("getchaintips");
        boolean isLonger = tips.isEmpty();
        for (JsonNode tip : tips) {
            String status = tip.path("status").asText();
            isLonger |= tip.path("height").asInt() > blocks
                    && (status.equals("headers-only") || status.equals("valid-headers"));
        }
        return isLonger;
    }

    /** Makes a call, returning a {@code MissingNode} if it is forbidden. */
    private JsonNode callIfPermitted(String method) {
        return WalletRpc.withFallback(() -> rpc.call(method), MissingNode.getInstance());
    }
}
