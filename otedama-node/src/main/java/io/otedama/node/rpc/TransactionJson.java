package io.otedama.node.rpc;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.otedama.chain.Hex;
import java.io.IOException;
import java.util.Set;

/**
 * Reads one transaction of a block template as a JSON tree, in which the hexadecimal data and hashes are already decoded.
 * Strings of those fields would be the largest part of a small pool's garbage. Validation is left to {@link TemplateParser}.
 */
final class TransactionJson {
    static final String DATA = "data";

    private static final Set<String> HEX_FIELDS = Set.of(DATA, "txid", "hash");

    private TransactionJson() {}

    /** Consumes the value that starts at the parser's current token. */
    static JsonNode read(JsonParser parser) throws IOException {
        if (!parser.isExpectedStartObjectToken()) {
            return RpcMessage.JSON.readTree(parser);
        }
        ObjectNode transaction = RpcMessage.JSON.createObjectNode();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            transaction.set(name, nextValue(parser, name));
        }
        return transaction;
    }

    /** Reads the usual values itself, because each {@code readTree} sets up a deserialisation context. */
    private static JsonNode nextValue(JsonParser parser, String name) throws IOException {
        JsonToken token = parser.nextToken();
        if (token == JsonToken.START_ARRAY) {
            ArrayNode elements = RpcMessage.JSON.createArrayNode();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                elements.add(RpcMessage.JSON.<JsonNode>readTree(parser));
            }
            return elements;
        }
        if (token == JsonToken.VALUE_STRING) {
            byte[] data = HEX_FIELDS.contains(name)
                    ? Hex.tryDecode(parser.getTextCharacters(), parser.getTextOffset(), parser.getTextLength())
                    : null;
            return data == null ? TextNode.valueOf(parser.getText()) : BinaryNode.valueOf(data);
        }
        if (token == JsonToken.VALUE_NUMBER_INT && parser.getNumberType() == JsonParser.NumberType.INT) {
            return IntNode.valueOf(parser.getIntValue());
        }
        return RpcMessage.JSON.readTree(parser);
    }
}
