package io.otedama.node.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.error.NodeException;
import io.otedama.internal.MalformedAnswerException;
import java.math.BigInteger;
import java.nio.ByteBuffer;

/**
 * Strict reading of one JSON object: every mistake becomes a {@link NodeException} that names the node, the method and
 * the field.
 *
 * @param where for example {@code 127.0.0.1:8332: getblocktemplate.transactions[3]}
 */
record Fields(String where, JsonNode object) {
    /** The remedy where a daemon has answered, but not what a pool can use. */
    static final String UNUSABLE = "Name another daemon";

    Fields {
        if (!object.isObject()) {
            throw new MalformedAnswerException(where + " is not an object", UNUSABLE);
        }
    }

    boolean has(String name) {
        return object.hasNonNull(name);
    }

    String text(String name) {
        JsonNode value = required(name);
        if (!value.isTextual()) {
            throw wrong(name, "is not a text");
        }
        return value.textValue();
    }

    long number(String name, long min, long max) {
        JsonNode value = required(name);
        if (!value.isIntegralNumber() || !value.canConvertToLong()) {
            throw wrong(name, "is not a whole number");
        }
        long number = value.longValue();
        if (number < min || number > max) {
            throw wrong(name, "is " + number + ", expected " + min + " to " + max);
        }
        return number;
    }

    boolean flag(String name) {
        JsonNode value = required(name);
        if (!value.isBoolean()) {
            throw wrong(name, "is neither true nor false");
        }
        return value.booleanValue();
    }

    Hash256 hash(String name) {
        try {
            return Hash256.ofDisplay(text(name));
        } catch (IllegalArgumentException e) {
            throw wrong(name, "is not a hash of 64 hex digits");
        }
    }

    /** Expected hashes of a chain up to a block, 0 when the node does not tell. */
    BigInteger work() {
        String work = object.path("chainwork").asText("0");
        try {
            return new BigInteger(work, 16);
        } catch (NumberFormatException e) {
            throw wrong("chainwork", "is '" + RpcMessage.excerpt(work) + "', not hexadecimal");
        }
    }

    byte[] bytes(String name) {
        return decode(name, text(name));
    }

    /** A compact target. */
    int bits() {
        byte[] bits = bytes("bits");
        if (bits.length != Integer.BYTES) {
            throw wrong("bits", "is not 8 hex digits");
        }
        return ByteBuffer.wrap(bits).getInt();
    }

    byte[] decode(String name, String hex) {
        try {
            return Hex.decode(hex);
        } catch (IllegalArgumentException e) {
            throw wrong(name, "is not hexadecimal");
        }
    }

    JsonNode array(String name) {
        JsonNode value = required(name);
        if (!value.isArray()) {
            throw wrong(name, "is not a list");
        }
        return value;
    }

    private JsonNode required(String name) {
        JsonNode value = object.get(name);
        if (value == null || value.isNull()) {
            throw wrong(name, "is missing");
        }
        return value;
    }

    NodeException wrong(String name, String problem) {
        return new MalformedAnswerException(where + "." + name + " " + problem, UNUSABLE);
    }
}
