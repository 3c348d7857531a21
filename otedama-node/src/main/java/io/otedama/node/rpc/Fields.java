package io.otedama.node.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.error.NodeException;
import io.otedama.internal.Calls;
import io.otedama.internal.MalformedResponseException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.function.Predicate;

/**
 * A strict reader for one JSON object. A missing or malformed field causes a {@link NodeException} that names the
 * daemon, the method and the field.
 *
 * @param where for example {@code 127.0.0.1:8332: getblocktemplate.transactions[3]}
 */
record Fields(String where, JsonNode object) {
    /** The remedy for a response that the pool cannot use. */
    static final String UNUSABLE_REMEDY = "Use another daemon";

    Fields {
        if (!object.isObject()) {
            throw new MalformedResponseException(where + " is not an object", UNUSABLE_REMEDY);
        }
    }

    boolean has(String name) {
        return object.hasNonNull(name);
    }

    String text(String name) {
        return required(name, JsonNode::isTextual, "is not a string").textValue();
    }

    long number(String name, long min, long max) {
        long number = required(
                        name, value -> value.isIntegralNumber() && value.canConvertToLong(), "is not a whole number")
                .longValue();
        if (number < min || number > max) {
            throw invalid(name, "is " + number + ", expected " + min + " to " + max);
        }
        return number;
    }

    int height(String name) {
        return (int) number(name, 0, Integer.MAX_VALUE);
    }

    boolean flag(String name) {
        return required(name, JsonNode::isBoolean, "is neither true nor false").booleanValue();
    }

    Hash256 hash(String name) {
        String problem = "is not a hash of 64 hex digits";
        if (object.get(name) instanceof BinaryNode decoded) { // See TransactionJson.
            if (decoded.binaryValue().length != Hash256.BYTES) {
                throw invalid(name, problem);
            }
            return Hash256.ofInternal(Hex.reversed(decoded.binaryValue()));
        }
        return Calls.parsed(() -> Hash256.ofDisplay(text(name))).orElseThrow(() -> invalid(name, problem));
    }

    /** Returns the chain work, the expected number of hashes up to a block; 0 if the node does not report it. */
    BigInteger chainWork() {
        String work = object.path("chainwork").asText("0");
        return Calls.parsed(() -> new BigInteger(work, 16))
                .orElseThrow(() -> invalid("chainwork", "is '" + RpcMessage.excerpt(work) + "', not hexadecimal"));
    }

    /** Decodes a hexadecimal field, unless {@link TransactionJson} has done so. */
    byte[] bytes(String name) {
        return object.get(name) instanceof BinaryNode decoded ? decoded.binaryValue() : decode(name, text(name));
    }

    /** Returns the compact target in the {@code bits} field. */
    int bits() {
        byte[] bits = bytes("bits");
        if (bits.length != Integer.BYTES) {
            throw invalid("bits", "is not 8 hex digits");
        }
        return ByteBuffer.wrap(bits).getInt();
    }

    byte[] decode(String name, String hex) {
        return Calls.parsed(() -> Hex.decode(hex)).orElseThrow(() -> invalid(name, "is not hexadecimal"));
    }

    JsonNode array(String name) {
        return required(name, JsonNode::isArray, "is not a list");
    }

    private JsonNode required(String name, Predicate<JsonNode> hasExpectedType, String typeProblem) {
        JsonNode value = object.path(name);
        if (!hasExpectedType.test(value)) {
            throw invalid(name, has(name) ? typeProblem : "is missing");
        }
        return value;
    }

    NodeException invalid(String name, String problem) {
        return new MalformedResponseException(where + "." + name + " " + problem, UNUSABLE_REMEDY);
    }
}
