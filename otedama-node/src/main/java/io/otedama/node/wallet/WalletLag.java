package io.otedama.node.wallet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.otedama.chain.Hash256;
import io.otedama.error.WalletException.Reason;
import io.otedama.internal.WalletBehindException;
import io.otedama.node.rpc.SyncStatus;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Detects a wallet whose daemon is still syncing or rescanning, or has no peers. Its history may then lack payments
 * that it made.
 */
final class WalletLag {
    private static final String BEHIND = "the wallet is behind its chain: payouts wait until its daemon ";
    private static final String OP_TRUE = "51";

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
        if (needsPeers(chain) && hasNoPeers()) {
            return Optional.of("the wallet's daemon " + rpc.daemonName()
                    + " has no peers: payouts wait until it has one, so check its network connection");
        }
        SyncStatus sync = sync(chain);
        if (!sync.isCurrent()) {
            int headers = chain.path("headers").asInt();
            return Optional.of(BEHIND
                    + rpc.daemonName()
                    + (sync != SyncStatus.OLD_TIP
                            ? " has synced; it has " + blocks + " of " + headers + " blocks"
                            : " has a recent block; it is in initial block download, and knows of no block after "
                                    + blocks));
        }
        JsonNode scan = callIfPermitted("getwalletinfo").path("scanning");
        if (scan.isObject()) {
            return Optional.of(BEHIND + rpc.daemonName() + " has finished its wallet rescan, now at "
                    + (int) (100 * scan.path("progress").asDouble()) + " %");
        }
        return newest == null || blocks >= height || rpc.knowsBlock(newest)
                ? Optional.empty()
                : Optional.of(BEHIND + rpc.daemonName() + " reaches block " + height
                        + ", which the pool has seen; it is at " + blocks);
    }

    /**
     * Returns whether the daemon is in sync and has a block at this height; false if the RPC user is not permitted to
     * check.
     */
    boolean hasReached(int height) {
        JsonNode chain = callIfPermitted("getblockchaininfo");
        return chain.path("blocks").asInt(-1) >= height && sync(chain).isCurrent();
    }

    boolean lacksBlocks() {
        return !sync(callIfPermitted("getblockchaininfo")).isCurrent();
    }

    private SyncStatus sync(JsonNode chain) {
        return SyncStatus.of(
                chain.path("blocks").asInt(),
                chain.path("headers").asInt(),
                chain.path("initialblockdownload").asBoolean(),
                isRegtest(chain),
                () -> callIfPermitted("getchaintips"));
    }

    /** Returns whether the daemon has this block outside its best chain, and not merely has yet to connect it. */
    boolean isOrphaned(Hash256 block) {
        if (!rpc.isOrphaned(block)) {
            return false;
        }
        if (lacksBlocks()) {
            throw new WalletBehindException(
                    Reason.NOT_ASKED,
                    "the wallet's daemon " + rpc.daemonName()
                            + " is still syncing or reindexing, and cannot report the status of block " + block
                            + " yet");
        }
        return rpc.isOrphaned(block); // It may have connected the block meanwhile.
    }

    private static boolean isRegtest(JsonNode chain) {
        return chain.path("chain").asText().equals("regtest");
    }

    /**
     * Returns false for regtest and for a signet without signatures, where one node can be the whole network. Older
     * daemons do not report the challenge, but the pool mines no other signet.
     */
    private static boolean needsPeers(JsonNode chain) {
        boolean isOwnSignet = chain.path("chain").asText().equals("signet")
                && chain.path("signet_challenge").asText(OP_TRUE).equals(OP_TRUE);
        return !isRegtest(chain) && !isOwnSignet;
    }

    /** Returns whether the daemon has no peers, in which case it cannot know whether newer blocks exist. */
    private boolean hasNoPeers() {
        return callIfPermitted("getnetworkinfo").path("connections").asInt(1) == 0;
    }

    /** Makes a call, returning a {@code MissingNode} if it is forbidden. */
    private JsonNode callIfPermitted(String method) {
        return WalletRpc.withFallback(() -> rpc.call(method), MissingNode.getInstance());
    }
}
