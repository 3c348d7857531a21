package io.otedama.stratum.v1;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.otedama.internal.ByteArrays;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Parses a request line with Jackson; the fallback for lines that {@link SubmitScanner} does not recognise. Checks the
 * JSON-RPC structure, not the method. Thread-safe.
 */
final class V1RequestParser {
    /** The problem reported for a line that does not even start like a JSON object. */
    static final String NOT_AN_OBJECT = "not a JSON object";

    private final int maxIdBytes;

    V1RequestParser(int maxIdBytes) {
        this.maxIdBytes = maxIdBytes;
    }

    /**
     * Parses one line.
     *
     * @param id receives the request id, even for a malformed line if the id precedes the error
     */
    V1Request parse(byte[] line, int length, RequestId id) {
        id.clear();
        if (!looksLikeObject(line, length)) {
            return V1Request.malformed(NOT_AN_OBJECT);
        }
        try (RequestJson json = new RequestJson(line, length)) {
            return parseRequest(json, line, id);
        } catch (IOException | RuntimeException e) {
            // Jackson's message quotes the line, so it is not sent to the client.
            return V1Request.malformed("not valid JSON");
        }
    }

    /**
     * Returns whether the line starts a JSON object in UTF-8, with no byte order mark and no byte that could make
     * Jackson detect another encoding.
     */
    private static boolean looksLikeObject(byte[] line, int length) {
        int first = 0;
        while (first < length && (line[first] == ' ' || line[first] == '\t')) {
            first++;
        }
        for (int i = first; i < length; i++) {
            if (line[i] == 0) {
                return false;
            }
        }
        return first < length && line[first] == '{';
    }

    private V1Request parseRequest(RequestJson json, byte[] line, RequestId id) throws IOException {
        JsonParser parser = json.parser();
        parser.nextToken();
        String method = null;
        JsonNode params = MissingNode.getInstance();
        boolean isResponse = false;
        String problem = null;
        while (parser.nextToken() == JsonToken.FIELD_NAME) {
            String key = parser.currentName();
            JsonToken value = parser.nextToken();
            switch (key) {
                case "id" -> problem = parseId(parser, value, line, id);
                case "method" -> method = value == JsonToken.VALUE_STRING ? parser.getText() : null;
                case "params" -> params = json.readCurrent();
                case "result", "error" -> isResponse = true;
                default -> {}
            }
            parser.skipChildren();
        }
        if (parser.nextToken() != null) {
            return V1Request.malformed("more than one JSON value on the line");
        }
        if (problem != null) {
            return V1Request.malformed(problem);
        }
        if (method == null || method.isEmpty()) {
            return new V1Request("", params, isResponse ? null : "method is missing");
        }
        return new V1Request(method, params, null);
    }

    private @Nullable String parseId(JsonParser parser, JsonToken value, byte[] line, RequestId id) throws IOException {
        id.clear();
        if (value == JsonToken.VALUE_NULL) {
            return null;
        }
        if (value != JsonToken.VALUE_STRING && !value.isNumeric()) {
            return "id must be a number or a string";
        }
        parser.getText(); // Parse the whole value, so that the parser's location is just past it.
        int start = (int) parser.currentTokenLocation().getByteOffset();
        int end = (int) parser.currentLocation().getByteOffset();
        if (end - start > maxIdBytes) {
            return "id is too long";
        }
        id.set(line, start, end);
        return null;
    }

    /**
     * Converts a submit's parameters to the form that {@link SubmitFields#read} expects.
     *
     * @return a description of the problem, or null if they are valid
     */
    static @Nullable String submitFields(JsonNode params, SubmitFields fields) {
        if (!params.isArray() || params.size() < SubmitFields.MIN_PARAMS) {
            return "submit needs worker, job id, extranonce2, ntime and nonce";
        }
        byte[][] values = new byte[Math.min(params.size(), SubmitFields.MAX_PARAMS)][];

        for (int i = 0; i < values.length; i++) {
            JsonNode value = params.get(i);
            boolean absent = i == SubmitFields.VERSION && value.isNull();
            if (!value.isTextual() && !absent) {
                return "submit parameters must be strings";
            }
            values[i] = absent ? new byte[0] : value.textValue().getBytes(StandardCharsets.UTF_8);
        }
        fields.clear(ByteArrays.concat(values));
        int offset = 0;
        for (byte[] value : values) {
            fields.add(offset, offset + value.length);
            offset += value.length;
        }
        return null;
    }
}
