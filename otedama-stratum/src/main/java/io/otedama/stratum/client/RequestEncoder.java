package io.otedama.stratum.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hex;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a client's infrequent messages: the handshake, and responses to the server's requests. Every line ends with
 * LF.
 */
final class RequestEncoder {
    static final int CONFIGURE = 1;
    static final int SUBSCRIBE = 2;
    static final int EXTRANONCE_SUBSCRIBE = 3;
    static final int SUGGEST_DIFFICULTY = 4;
    static final int AUTHORIZE = 5;

    /** The first request ID used for submits. Lower IDs are reserved for the handshake. */
    static final int FIRST_SUBMIT = 16;

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private RequestEncoder() {}

    /**
     * Encodes {@code mining.configure}.
     *
     * @param mask the version rolling mask to request; 0 omits version rolling
     */
    static String configure(int mask, @Nullable Difficulty minimum) {
        ArrayNode extensions = NODES.arrayNode();
        ObjectNode values = NODES.objectNode();
        if (mask != 0) {
            extensions.add("version-rolling");
            values.put("version-rolling.mask", Hex.encode8(mask));
            values.put("version-rolling.min-bit-count", Math.min(2, Integer.bitCount(mask)));
        }
        if (minimum != null) {
            extensions.add("minimum-difficulty");
            values.set("minimum-difficulty.value", number(minimum));
        }
        return request(CONFIGURE, "mining.configure", extensions, values);
    }

    static String subscribe(String userAgent) {
        return request(SUBSCRIBE, "mining.subscribe", NODES.textNode(userAgent));
    }

    static String extranonceSubscribe() {
        return request(EXTRANONCE_SUBSCRIBE, "mining.extranonce.subscribe");
    }

    static String suggestDifficulty(Difficulty difficulty) {
        return request(SUGGEST_DIFFICULTY, "mining.suggest_difficulty", number(difficulty));
    }

    static String authorize(String user, String password) {
        return request(AUTHORIZE, "mining.authorize", NODES.textNode(user), NODES.textNode(password));
    }

    /**
     * Encodes the response to a server request.
     *
     * @param id the request's ID, echoed unchanged
     * @param text the result, or null for an unknown method
     */
    static String response(JsonNode id, @Nullable String text) {
        ObjectNode reply = NODES.objectNode().set("id", id);
        JsonNode error =
                text == null ? NODES.arrayNode().add(-3).add("Method not found").addNull() : NODES.nullNode();
        return reply.put("result", text).set("error", error) + "\n";
    }

    /** Encodes a difficulty as an exact decimal without an exponent. */
    private static JsonNode number(Difficulty difficulty) {
        return NODES.rawValueNode(new RawValue(difficulty.toString()));
    }

    private static String request(int id, String method, JsonNode... params) {
        ObjectNode request = NODES.objectNode().put("id", id).put("method", method);
        request.putArray("params").addAll(List.of(params));
        return request + "\n";
    }
}
