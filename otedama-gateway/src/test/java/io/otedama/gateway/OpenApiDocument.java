package io.otedama.gateway;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** The OpenAPI document, with validation of responses against it. */
final class OpenApiDocument {
    private static final Set<String> METHODS = Set.of("get", "post", "put", "delete");

    private static final String SERVED = fetch();

    private final JsonNode document;
    private final SchemaRegistry registry = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
    private final Map<String, Schema> schemas = new ConcurrentHashMap<>();

    OpenApiDocument() {
        try {
            document = GatewayRig.JSON.readTree(SERVED);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String fetch() {
        try (GatewayRig rig = GatewayRig.open(builder -> builder)) {
            return rig.get("/api/v1/openapi.json").body();
        }
    }

    JsonNode json() {
        return document;
    }

    /** Returns all operations, in the form {@code GET /api/v1/pool}. */
    Set<String> operations() {
        Set<String> all = new TreeSet<>();
        document.get("paths")
                .properties()
                .forEach(path -> path.getValue().fieldNames().forEachRemaining(method -> {
                    if (METHODS.contains(method)) {
                        all.add(method.toUpperCase(java.util.Locale.ROOT) + " " + path.getKey());
                    }
                }));
        return all;
    }

    /** Returns the operation's documented 2xx statuses. */
    Set<String> successStatuses(String operation) {
        Set<String> statuses = new TreeSet<>();
        responses(operation).fieldNames().forEachRemaining(status -> {
            if (status.startsWith("2")) {
                statuses.add(status);
            }
        });
        return statuses;
    }

    private JsonNode operationNode(String operation) {
        String[] parts = operation.split(" ", 2);
        return document.get("paths").get(parts[1]).get(parts[0].toLowerCase(java.util.Locale.ROOT));
    }

    private JsonNode responses(String operation) {
        return operationNode(operation).get("responses");
    }

    /** Returns the names of the operation's query parameters. */
    List<String> queryKeys(String operation) {
        List<String> names = new ArrayList<>();
        operationNode(operation).path("parameters").forEach(parameter -> {
            if (parameter.path("in").asText().equals("query")) {
                names.add(parameter.path("name").asText());
            }
        });
        return names;
    }

    /** Returns the keys allowed in the operation's request body. */
    Set<String> bodyKeys(String operation) {
        Set<String> keys = new TreeSet<>();
        String schema = operationNode(operation)
                .at("/requestBody/content/application~1json/schema/$ref")
                .asText();
        document.at(schema.replace("#", "") + "/properties").fieldNames().forEachRemaining(keys::add);
        return keys;
    }

    /** Returns the ways in which a response violates the document. */
    List<String> errors(String operation, HttpResponse<String> httpResponse) {
        JsonNode documented = responses(operation).get(String.valueOf(httpResponse.statusCode()));
        if (documented == null) {
            return List.of("the status " + httpResponse.statusCode() + " is not described: " + httpResponse.body());
        }
        if (documented.has("$ref")) {
            documented = document.at(documented.get("$ref").textValue().substring(1));
        }
        String type = httpResponse.headers().firstValue("Content-Type").orElse("");
        JsonNode content = documented.get("content");
        if (content == null) {
            return httpResponse.body().isEmpty() ? List.of() : List.of("there should be no body");
        }
        if (!content.has(type)) {
            return List.of("the type " + type + " is not described");
        }
        if (type.startsWith("text/")) {
            return List.of();
        }
        List<String> errors = new ArrayList<>();
        schema(content.get(type).get("schema"))
                .validate(httpResponse.body(), InputFormat.JSON)
                .forEach(error -> errors.add(error.toString()));
        return errors;
    }

    private Schema schema(JsonNode schema) {
        return schemas.computeIfAbsent(schema.toString(), text -> {
            ObjectNode whole = schema.deepCopy();
            whole.set("components", document.get("components"));
            return registry.getSchema(whole.toString(), InputFormat.JSON);
        });
    }
}
