package io.otedama.monero.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import java.math.BigInteger;

/**
 * What a daemon's {@code get_info} reports.
 *
 * @param networkType {@code mainnet}, {@code testnet}, {@code stagenet} or {@code fakechain}
 * @param chainWork the cumulative difficulty of its chain
 * @param synced whether it has caught up with its peers
 * @param connected whether it has a peer to relay blocks to
 */
record DaemonStatus(String networkType, Hash256 tip, BigInteger chainWork, boolean synced, boolean connected) {
    static final String REGTEST = "fakechain";

    /** @throws IllegalArgumentException if a field is missing or malformed */
    static DaemonStatus of(JsonNode info) {
        // A restricted RPC port hides the connection counts.
        boolean connected = info.path("restricted").asBoolean()
                || info.path("outgoing_connections_count").asInt() > 0
                || info.path("incoming_connections_count").asInt() > 0;
        return new DaemonStatus(
                info.required("nettype").asText(),
                Hash256.ofDisplay(info.required("top_block_hash").asText()),
                parseWideNumber(info.required("wide_cumulative_difficulty")),
                info.required("synchronized").asBoolean(),
                connected);
    }

    /** Reads a 128-bit number, which the daemon writes in hexadecimal after {@code 0x}. */
    static BigInteger parseWideNumber(JsonNode number) {
        if (!number.asText().matches("0x\\p{XDigit}{1,32}")) {
            throw new IllegalArgumentException("a difficulty is not a hexadecimal 128-bit number");
        }
        return new BigInteger(number.asText().substring(2), 16);
    }
}
