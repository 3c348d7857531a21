package io.otedama.monero.node;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.monero.rpc.SyncState;
import java.math.BigInteger;

/**
 * What a daemon's {@code get_info} reports.
 *
 * @param networkType {@code mainnet}, {@code testnet}, {@code stagenet} or {@code fakechain}
 * @param chainWork the cumulative difficulty of its chain
 */
record DaemonStatus(String networkType, Hash256 tip, BigInteger chainWork, SyncState sync) {
    static final String MAINNET = "mainnet";
    static final String REGTEST = "fakechain";

    /** @throws IllegalArgumentException if a field is missing or malformed */
    static DaemonStatus of(JsonNode info) {
        info.required("synchronized"); // Otherwise the pool would wait forever for a daemon that is too old.
        return new DaemonStatus(
                info.required("nettype").asText(),
                Hash256.ofDisplay(info.required("top_block_hash").asText()),
                parseWideNumber(info.required("wide_cumulative_difficulty")),
                SyncState.of(info));
    }

    /** Reads a 128-bit number, which the daemon writes in hexadecimal after {@code 0x}. */
    static BigInteger parseWideNumber(JsonNode number) {
        if (!number.asText().matches("0x\\p{XDigit}{1,32}")) {
            throw new IllegalArgumentException("a difficulty is not a hexadecimal 128-bit number");
        }
        return new BigInteger(number.asText().substring(2), 16);
    }
}
