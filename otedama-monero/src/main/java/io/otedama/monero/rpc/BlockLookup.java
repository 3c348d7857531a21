package io.otedama.monero.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.spi.ChainView.BlockPosition;
import java.util.Map;

/** Finds a block's position and reward in the chain of one {@code monerod}. Each method may throw {@link NodeException}. */
public final class BlockLookup {
    /** From core_rpc_server_error_codes.h. An unknown block hash is reported as an internal error. */
    private static final int INTERNAL_ERROR = -5;

    private BlockLookup() {}

    public static BlockPosition find(MoneroRpc daemon, Hash256 block) {
        try {
            JsonNode header = header(daemon, block);
            if (!header.has("orphan_status") || !header.has("depth")) {
                throw incompleteHeader(daemon);
            }
            return header.path("orphan_status").asBoolean()
                    ? BlockPosition.STALE
                    : BlockPosition.inChain(header.path("depth").asInt() + 1);
        } catch (MoneroRpcException e) {
            if (e.code() == INTERNAL_ERROR && e.reason().contains("can't get block by hash")) {
                return BlockPosition.UNKNOWN;
            }
            throw e;
        }
    }

    /**
     * Also reports a block as stale if the daemon does not know it but has reached its height. {@code monerod} discards
     * alternative blocks when it restarts, and keeps none that {@code pop_blocks} removes.
     */
    public static BlockPosition find(MoneroRpc daemon, Hash256 block, int height) {
        BlockPosition position = find(daemon, block);
        if (!position.equals(BlockPosition.UNKNOWN)) {
            return position;
        }
        SyncState sync = SyncState.of(result(daemon, "get_info", Map.of()));
        if (!sync.synced() || sync.height() < height) {
            return position;
        }
        BlockPosition secondLookup = find(daemon, block); // It may have arrived between the two calls.
        return secondLookup.equals(BlockPosition.UNKNOWN) ? BlockPosition.STALE : secondLookup;
    }

    /** Returns the sum of the coinbase's outputs, which includes the fees. Throws if the daemon lacks the block. */
    public static long reward(MoneroRpc daemon, Hash256 block) {
        JsonNode reward = header(daemon, block).path("reward");
        if (!reward.isIntegralNumber() || !reward.canConvertToLong()) {
            throw incompleteHeader(daemon); // Reading it as 0 would orphan a good block.
        }
        return reward.longValue();
    }

    private static JsonNode header(MoneroRpc daemon, Hash256 block) {
        return result(daemon, "get_block_header_by_hash", Map.of("hash", block.toString()))
                .path("block_header");
    }

    private static NodeException incompleteHeader(MoneroRpc daemon) {
        return new NodeException(daemon.name() + " sent an incomplete block header", "Use monerod 0.18 or later", null);
    }

    private static JsonNode result(MoneroRpc daemon, String method, Map<String, ?> parameters) {
        JsonNode result = daemon.call(method, parameters);
        if (!result.path("status").asText().equals("OK")) {
            throw new NodeException(
                    daemon.name() + " is too busy for " + method, "Wait until it has synchronized", null);
        }
        return result;
    }
}
