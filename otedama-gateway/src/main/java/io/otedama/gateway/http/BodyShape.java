package io.otedama.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;

/**
 * Checks a request body against the types, required fields and top-level lengths of its schema, and fills in the defaults. Ranges and
 * patterns are left to the action, whose errors give a remedy. The keyword {@code x-also-accepts} allows one more JSON type without
 * changing the type in generated clients.
 */
public final class BodyShape {
    private static final int MAX_QUOTED_CHARS = 40;

    private static final Map<String, String> TYPE_NAMES = Map.of(
            "string",
            "a string",
            "integer",
            "a whole number",
            "boolean",
            "true or false",
            "array",
            "a list",
            "object",
            "an object",
            "null",
            "null");

    private BodyShape() {}

    /** @param parent the path of the object; empty for the body */
    static void checkField(String parent, ObjectNode object, String name, JsonNode objectSchema) {
        JsonNode schema = Schemas.resolve(objectSchema.path("properties").path(name));
        String path = child(parent, name);
        if (object.has(name)) {
            check(path, object.get(name), schema);
            if (parent.isEmpty()) {
                checkLength(name, object.get(name), schema);
            }
        } else if (texts(objectSchema.path("required")).contains(name)) {
            throw ProblemException.invalid(
                    path, "the body needs " + describeType(schema) + " '" + path + "'" + unit(schema));
        } else if (schema.has("default")) {
            object.set(name, schema.get("default"));
        }
    }

    private static void check(String path, JsonNode value, JsonNode schema) {
        require(
                texts(schema.path("type")).stream().anyMatch(type -> isOfType(value, type))
                        || isOfType(value, schema.path("x-also-accepts").asText()),
                path,
                "must be " + describeType(schema) + unit(schema));
        if (value instanceof ObjectNode object) {
            checkObject(path, object, schema);
        } else {
            for (int i = 0; i < value.size(); i++) {
                check(path + "[" + i + "]", value.get(i), Schemas.resolve(schema.path("items")));
            }
        }
    }

    private static void checkObject(String path, ObjectNode object, JsonNode schema) {
        List<String> known = Schemas.fieldsOf(schema);
        JsonNode others = Schemas.resolve(schema.path("additionalProperties"));
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            if (!known.contains(field.getKey())) {
                require(
                        others.isObject(),
                        child(path, field.getKey()),
                        "is unknown. Use the fields " + String.join(", ", known));
                check(child(path, field.getKey()), field.getValue(), others);
            }
        }
        known.forEach(name -> checkField(path, object, name, schema));
    }

    private static void checkLength(String name, JsonNode value, JsonNode schema) {
        int maxChars = schema.path("maxLength").asInt(ApiRequest.MAX_TEXT_CHARS);
        int maxItems = schema.path("maxItems").asInt(Integer.MAX_VALUE);
        String text = value.textValue();
        require(
                text == null || (!text.isEmpty() && text.length() <= maxChars),
                name,
                "must be a string of 1 to " + maxChars + " characters");
        require(value.size() <= maxItems, name, "must have at most " + maxItems + " entries");
    }

    private static boolean isOfType(JsonNode value, String type) {
        return switch (type) {
            case "string" -> value.isTextual();
            case "integer" -> value.isIntegralNumber() && value.canConvertToLong();
            case "number" -> value.isNumber();
            case "boolean" -> value.isBoolean();
            case "array" -> value.isArray();
            case "object" -> value.isObject();
            case "null" -> value.isNull();
            default -> false;
        };
    }

    private static String describeType(JsonNode schema) {
        return String.join(
                " or ",
                texts(schema.path("type")).stream()
                        .map(type -> TYPE_NAMES.getOrDefault(type, "a " + type))
                        .toList());
    }

    /** A number's description gives its unit, which is the usual reason for a fraction. */
    private static String unit(JsonNode schema) {
        return texts(schema.path("type")).contains("integer") && schema.has("description")
                ? ". " + schema.get("description").asText()
                : "";
    }

    private static List<String> texts(JsonNode oneOrList) {
        return oneOrList.isTextual()
                ? List.of(oneOrList.textValue())
                : StreamSupport.stream(oneOrList.spliterator(), false)
                        .map(JsonNode::asText)
                        .toList();
    }

    /** Returns the path of a field, as errors name it. */
    public static String child(String path, String key) {
        return (path.isEmpty() ? "" : path + ".")
                + (key.length() > MAX_QUOTED_CHARS ? key.substring(0, MAX_QUOTED_CHARS) + "…" : key);
    }

    private static void require(boolean isValid, String path, String problem) {
        if (!isValid) {
            throw ProblemException.invalid(path, "'" + path + "' " + problem);
        }
    }
}
