package io.otedama.monero.rpc;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * How far a {@code monerod} has synchronized.
 *
 * @param synced whether it has caught up with its peers
 * @param connected whether it has a peer
 * @param height of its newest block
 * @param blocksAhead how many more its peers have announced
 */
public record SyncState(boolean synced, boolean connected, long height, long blocksAhead) {
    /** Reads the result of {@code get_info}, whose heights count the genesis block. */
    public static SyncState of(JsonNode info) {
        // A restricted RPC port hides the connection counts.
        boolean connected = info.path("restricted").asBoolean()
                || info.path("outgoing_connections_count").asInt() > 0
                || info.path("incoming_connections_count").asInt() > 0;
        long blocks = Math.max(1, info.path("height").asLong());
        return new SyncState(
                info.path("synchronized").asBoolean(),
                connected,
                blocks - 1,
                Math.max(0, info.path("target_height").asLong() - blocks));
    }

    /** Describes a daemon that is not synchronized, to follow its name. It omits the height, so that it is logged once. */
    public String problem() {
        return connected ? "is still synchronizing" : "is still synchronizing, but has no peers";
    }

    public String remedy() {
        return connected ? "Wait until it has caught up" : "Check its network connection";
    }
}
