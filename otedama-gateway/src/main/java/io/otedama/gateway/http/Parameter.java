package io.otedama.gateway.http;

import io.otedama.spi.PoolQuery;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A parameter of a route, as the OpenAPI document describes it.
 *
 * @param description empty if the name says it all
 * @param schema the keywords of its JSON Schema
 */
public record Parameter(String name, String description, Map<String, Object> schema) {
    public static final Parameter LIMIT =
            integer("limit", "").between(1, PoolQuery.MAX_PAGE).withDefault(ApiRequest.DEFAULT_LIMIT);

    static final Parameter CURSOR = text("cursor", "The `next` value of the previous page.");
    static final Parameter COIN = text(ApiRoute.COIN, "The ticker or chain of a coin. Default: the pool's own.");

    public Parameter {
        schema = Collections.unmodifiableMap(new LinkedHashMap<>(schema));
    }

    public static Parameter text(String name, String description) {
        return new Parameter(name, description, Map.of("type", "string"));
    }

    public static Parameter integer(String name, String description) {
        return new Parameter(name, description, Map.of("type", "integer"));
    }

    public static Parameter flag(String name, String description) {
        return new Parameter(name, description, Map.of("type", "boolean"));
    }

    public Parameter oneOf(String... values) {
        return with("enum", List.of(values));
    }

    public Parameter between(int minimum, int maximum) {
        return with("minimum", minimum).with("maximum", maximum);
    }

    public Parameter withMaxLength(int chars) {
        return with("maxLength", chars);
    }

    public Parameter withDefault(Object value) {
        return with("default", value);
    }

    private Parameter with(String keyword, Object value) {
        Map<String, Object> changed = new LinkedHashMap<>(schema);
        changed.put(keyword, value);
        return new Parameter(name, description, changed);
    }
}
