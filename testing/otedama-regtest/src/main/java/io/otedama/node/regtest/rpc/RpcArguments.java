package io.otedama.node.regtest.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.otedama.chain.Address;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.error.AddressException;
import io.otedama.internal.Calls;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;

/** Typed access to the positional parameters of one RPC call. An absent parameter is treated as null. */
public record RpcArguments(JsonNode values) {
    public JsonNode at(int index) {
        JsonNode value = values.path(index);
        return value.isNull() ? MissingNode.getInstance() : value;
    }

    public boolean has(int index) {
        return !at(index).isMissingNode();
    }

    public String text(int index, String name) {
        return required(index, name, "string", JsonNode::isTextual).textValue();
    }

    public int integer(int index, String name) {
        return required(index, name, "number", value -> value.isIntegralNumber() && value.canConvertToInt())
                .intValue();
    }

    public int integer(int index, String name, int defaultValue) {
        return has(index) ? integer(index, name) : defaultValue;
    }

    public boolean flag(int index, String name, boolean defaultValue) {
        return has(index) ? required(index, name, "bool", JsonNode::isBoolean).booleanValue() : defaultValue;
    }

    public Hash256 hash(int index, String name) {
        return hash(text(index, name), name);
    }

    public static Hash256 hash(String hex, String name) {
        if (hex.length() != 2 * Hash256.BYTES) {
            throw new RpcError(
                    RpcError.BAD_PARAMETER,
                    name + " must be of length 64 (not " + hex.length() + ", for '" + shorten(hex) + "')");
        }
        return Calls.parsed(() -> Hash256.ofDisplay(hex))
                .orElseThrow(() ->
                        new RpcError(RpcError.BAD_PARAMETER, name + " must be hexadecimal string (not '" + hex + "')"));
    }

    /** Decodes and parses a hex parameter, failing with Bitcoin Core's deserialisation error if it is malformed. */
    public <T> T decoded(int index, String name, Function<byte[], T> parser, String failureMessage) {
        return Calls.parsed(() -> parser.apply(Hex.decode(text(index, name))))
                .orElseThrow(() -> new RpcError(RpcError.NOT_DECODABLE, failureMessage));
    }

    /**
     * Returns the output script of an address.
     *
     * @throws RpcError with this code and message if the address is not valid on the network
     */
    public static byte[] script(String address, Network network, int code, String message) {
        try {
            return Address.parse(address, network).script();
        } catch (AddressException e) {
            throw new RpcError(code, message);
        }
    }

    private JsonNode required(int index, String name, String type, Predicate<JsonNode> isOfType) {
        JsonNode value = at(index);
        if (value.isMissingNode()) {
            throw new RpcError(RpcError.MISC, "missing parameter " + name);
        }
        if (!isOfType.test(value)) {
            String found = value.getNodeType().name().toLowerCase(Locale.ROOT);
            throw new RpcError(
                    RpcError.WRONG_TYPE,
                    "JSON value of type " + found + " for " + name + " is not of expected type " + type);
        }
        return value;
    }

    private static String shorten(String text) {
        return text.length() <= 80 ? text : text.substring(0, 80) + "...";
    }
}
