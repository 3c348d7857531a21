package io.otedama.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.internal.Calls;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The JSON Schemas of request and response bodies, which are the resources in {@code openapi/}. Thread-safe. */
final class Schemas {
    private static final List<String> FILES =
            List.of("pool", "admin", "accounts", "fleet", "reports", "owner", "contacts", "customers");

    private static final Map<String, JsonNode> BY_NAME = FILES.stream()
            .flatMap(file -> resource(file).properties().stream())
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    private Schemas() {}

    static ObjectNode resource(String file) {
        String path = "/io/otedama/gateway/openapi/" + file + ".json";
        return (ObjectNode) Calls.withoutCheckedException(
                () -> new ObjectMapper().readTree(StaticPages.text(path)), path + " is invalid");
    }

    static Map<String, JsonNode> all() {
        return new TreeMap<>(BY_NAME);
    }

    static Map<String, String> reference(String name) {
        var unused = named(name);
        return Map.of("$ref", "#/components/schemas/" + name);
    }

    static List<String> fieldsOf(JsonNode schema) {
        return schema.path("properties").properties().stream()
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the schema that this one refers to, or else this one. */
    static JsonNode resolve(JsonNode schema) {
        String reference = schema.path("$ref").asText();
        return reference.isEmpty() ? schema : named(reference.substring(reference.lastIndexOf('/') + 1));
    }

    static JsonNode named(String name) {
        return Objects.requireNonNull(BY_NAME.get(name), () -> "No file in openapi/ has the schema " + name);
    }
}
