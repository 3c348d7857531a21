package io.otedama.gateway.route;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.gateway.http.ProblemException;
import java.util.List;

/** Validates the nested values of a request body. Each error names the field by its path, such as {@code charge[0].amount}. */
final class BodyFields {
    private static final int MAX_QUOTED_CHARS = 40;

    private BodyFields() {}

    /** Checks that a value is an object without unknown fields. */
    static void requireObject(String path, JsonNode node, List<String> fields) {
        String expected = "the fields " + String.join(", ", fields);
        require(node.isObject(), path, "must be an object with " + expected);
        node.fieldNames()
                .forEachRemaining(
                        field -> require(fields.contains(field), child(path, field), "is unknown. Use " + expected));
    }

    static String child(String path, String key) {
        return path + "." + (key.length() > MAX_QUOTED_CHARS ? key.substring(0, MAX_QUOTED_CHARS) + "…" : key);
    }

    static void require(boolean isValid, String path, String problem) {
        if (!isValid) {
            throw invalid(path, problem);
        }
    }

    static ProblemException invalid(String path, String problem) {
        return ProblemException.invalid(List.of(new ProblemException.FieldError(path, problem)));
    }

    /** Returns a required string field of an object. */
    static String text(String path, JsonNode object, String field) {
        require(object.path(field).isTextual(), child(path, field), "must be a string");
        return object.get(field).textValue();
    }
}
