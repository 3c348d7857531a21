package io.otedama.stratum.v1;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;

/**
 * Reads the JSON of one miner's request, at the pool or the edge proxy. Values beyond what any method uses are checked for their
 * syntax and then dropped, so a wide request costs no more than scanning it. Not thread-safe.
 */
public final class RequestJson implements AutoCloseable {
    /** The number of elements kept of each array, and of fields of each object. */
    static final int MAX_ELEMENTS = 32;

    /** The number of values kept of a request. */
    private static final int MAX_VALUES = 256;

    /** A longer number is kept as its text, because converting it takes quadratic time. */
    private static final int MAX_NUMBER_CHARS = 100;

    private static final StreamReadConstraints LIMITS =
            StreamReadConstraints.builder().maxNestingDepth(16).build();
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final JsonParser parser;
    private int values;

    /** Opens the first {@code length} bytes of a line. */
    public RequestJson(byte[] line, int length) throws IOException {
        // A shared factory would keep thousands of the clients' field names, and copy them all for each new one.
        this.parser = JsonFactory.builder()
                .streamReadConstraints(LIMITS)
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .build()
                .createParser(line, 0, length);
    }

    JsonParser parser() {
        return parser;
    }

    /** Reads the next value. Returns a missing node at the end of the line. */
    public JsonNode readNext() throws IOException {
        return parser.nextToken() == null ? NODES.missingNode() : readCurrent();
    }

    /** Reads the value that starts with the parser's current token. */
    JsonNode readCurrent() throws IOException {
        values++;
        return switch (parser.currentToken()) {
            case START_ARRAY -> readArray();
            case START_OBJECT -> readObject();
            case VALUE_STRING -> NODES.textNode(parser.getText());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> readNumber();
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
            default -> NODES.nullNode();
        };
    }

    private JsonNode readArray() throws IOException {
        ArrayNode array = NODES.arrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            if (hasRoomIn(array)) {
                array.add(readCurrent());
            } else {
                parser.skipChildren();
            }
        }
        return array;
    }

    private JsonNode readObject() throws IOException {
        ObjectNode object = NODES.objectNode();
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            if (hasRoomIn(object)) {
                object.set(name, readCurrent());
            } else {
                parser.skipChildren();
            }
        }
        return object;
    }

    private boolean hasRoomIn(JsonNode container) {
        return container.size() < MAX_ELEMENTS && values < MAX_VALUES;
    }

    private JsonNode readNumber() throws IOException {
        if (parser.getTextLength() > MAX_NUMBER_CHARS) {
            return NODES.textNode(parser.getText());
        }
        return parser.currentToken() == JsonToken.VALUE_NUMBER_INT
                ? NODES.numberNode(parser.getBigIntegerValue())
                : NODES.numberNode(parser.getDecimalValue());
    }

    @Override
    public void close() throws IOException {
        parser.close();
    }
}
