package io.otedama.node.regtest.rpc;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.internal.Calls;
import java.io.IOException;
import java.math.BigDecimal;

/** JSON as this server reads and writes it: amounts are exact decimals with eight places, never floating point. */
public final class Json {
    /** Fits the largest block in hex, with room to spare. A longer request is rejected without being parsed. */
    public static final int MAX_REQUEST_BYTES = 10 * 1024 * 1024;

    public static final int COIN_DECIMALS = 8;
    private static final StreamReadConstraints LIMITS =
            StreamReadConstraints.builder().maxStringLength(MAX_REQUEST_BYTES).build();
    private static final JsonMapper MAPPER = JsonMapper.builder(
                    JsonFactory.builder().streamReadConstraints(LIMITS).build())
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private Json() {}

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    public static ArrayNode array() {
        return JsonNodeFactory.instance.arrayNode();
    }

    /** Converts base units to coins. */
    public static BigDecimal coins(long baseUnits) {
        return BigDecimal.valueOf(baseUnits, COIN_DECIMALS);
    }

    /**
     * Converts coins, given as a number or a string, to base units.
     *
     * @throws RpcError if the value is not a valid amount
     */
    public static long baseUnits(JsonNode coins) {
        try {
            if (!coins.isNumber() && !coins.isTextual()) {
                throw new RpcError(RpcError.WRONG_TYPE, "Amount is not a number or string");
            }
            long value =
                    new BigDecimal(coins.asText()).movePointRight(COIN_DECIMALS).longValueExact();
            if (value < 0) {
                throw new RpcError(RpcError.WRONG_TYPE, "Amount out of range");
            }
            return value;
        } catch (NumberFormatException | ArithmeticException e) {
            throw new RpcError(RpcError.WRONG_TYPE, "Invalid amount");
        }
    }

    public static JsonNode parse(byte[] bytes) throws IOException {
        return MAPPER.readTree(bytes);
    }

    public static byte[] write(JsonNode node) {
        return Calls.withoutCheckedException(() -> MAPPER.writeValueAsBytes(node), "a JSON tree cannot be written");
    }
}
