package io.otedama.gateway.http;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A response of a route, as the OpenAPI document describes it.
 *
 * @param description empty to repeat the route's summary
 * @param content the JSON Schema of each media type
 */
public record Response(int status, String description, Map<String, Object> content) {
    public static final Response NO_CONTENT = new Response(204, "Done.", Map.of());

    static final String JSON = "application/json";

    public Response {
        content = Collections.unmodifiableMap(new TreeMap<>(content));
    }

    /** @param schema the name of a {@linkplain Schemas schema} */
    public static Response json(int status, String schema, String description) {
        return new Response(status, description, Map.of(JSON, Schemas.reference(schema)));
    }

    public static Response text(String mediaType) {
        return new Response(200, "", Map.of()).orText(mediaType);
    }

    public Response orCsv() {
        return orText("text/csv; charset=utf-8");
    }

    public Response orProblem() {
        return or("application/problem+json", Schemas.reference("Problem"));
    }

    private Response orText(String mediaType) {
        return or(mediaType, Map.of("type", "string"));
    }

    private Response or(String mediaType, Object schema) {
        Map<String, Object> changed = new TreeMap<>(content);
        changed.put(mediaType, schema);
        return new Response(status, description, changed);
    }
}
