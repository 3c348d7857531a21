package io.otedama.monero.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.monero.chain.BlockBlob;
import io.otedama.monero.rpc.BlockLookup;
import io.otedama.monero.rpc.MoneroRpc;
import io.otedama.monero.rpc.MoneroRpcException;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.ChainView.BlockPosition;
import io.otedama.spi.SubmitResult;
import java.net.URI;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The calls that the pool makes to one {@code monerod}. Thread-safe; each blocks and may throw {@link NodeException}. */
final class MoneroDaemon implements BlockSubmitter, AutoCloseable {
    /** At a seed change the daemon builds its own RandomX cache before it responds, which takes several seconds. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    // From core_rpc_server_error_codes.h.
    private static final int WRONG_BLOCKBLOB = -6;
    private static final int BLOCK_NOT_ACCEPTED = -7;

    private final MoneroRpc rpc;

    MoneroDaemon(URI url) {
        this.rpc = MoneroRpc.forSmallResponses("nodes", url, TIMEOUT);
    }

    @Override
    public String name() {
        return rpc.name();
    }

    DaemonStatus status() {
        return call("get_info", Map.of(), DaemonStatus::of);
    }

    <T> T template(String poolAddress, Function<JsonNode, T> reader) {
        return call(
                "get_block_template",
                Map.of("wallet_address", poolAddress, "reserve_size", BlockBlob.RESERVED_BYTES),
                reader);
    }

    BlockPosition find(Hash256 block) {
        return BlockLookup.find(rpc, block);
    }

    BlockPosition find(Hash256 block, int height) {
        return BlockLookup.find(rpc, block, height);
    }

    long reward(Hash256 block) {
        return BlockLookup.reward(rpc, block);
    }

    /**
     * Submits the block and then looks it up, because the daemon also responds with OK to a duplicate and to a losing
     * sibling.
     */
    @Override
    public SubmitResult submit(byte[] rawBlock, Hash256 blockHash) {
        try {
            call("submit_block", List.of(HexFormat.of().formatHex(rawBlock)), result -> result);
        } catch (MoneroRpcException e) {
            if (e.code() != WRONG_BLOCKBLOB && e.code() != BLOCK_NOT_ACCEPTED) {
                throw e;
            }
            if (find(BlockBlob.parentOf(rawBlock)).equals(BlockPosition.UNKNOWN)) {
                throw new NodeException(name() + " does not have the parent of block " + blockHash + " yet", e);
            }
            return new SubmitResult(SubmitResult.Outcome.REJECTED, e.reason());
        }
        return switch (find(blockHash).state()) {
            case IN_CHAIN -> SubmitResult.ACCEPTED;
            case STALE -> new SubmitResult(SubmitResult.Outcome.INCONCLUSIVE, "stored on an alternative chain");
            case UNKNOWN -> throw new NodeException(name() + " has not stored block " + blockHash);
        };
    }

    private <T> T call(String method, Object parameters, Function<JsonNode, T> reader) {
        JsonNode result = rpc.call(method, parameters);
        if (!result.path("status").asText().equals("OK")) {
            throw new NodeException(name() + " is too busy for " + method, "Wait until it has synchronized", null);
        }
        try {
            return reader.apply(result);
        } catch (IllegalArgumentException e) {
            throw new NodeException(
                    name() + " sent an invalid response to " + method + ": " + e.getMessage(),
                    "Use monerod 0.18 or later",
                    e);
        }
    }

    @Override
    public void close() {
        rpc.close();
    }
}
