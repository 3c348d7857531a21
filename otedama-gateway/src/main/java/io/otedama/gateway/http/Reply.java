package io.otedama.gateway.http;

import java.nio.charset.StandardCharsets;

/**
 * A handler's response.
 *
 * @param auditNote a description of what a change did, for the audit log; may be empty
 */
public record Reply(int status, Body body, String contentType, String auditNote) {
    private static final String JSON = "application/json";

    public static Reply ok(Object json) {
        return withStatus(200, json);
    }

    public static Reply created(Object json) {
        return withStatus(201, json);
    }

    /** Creates a 202 response, for a request that was accepted but is not complete yet. */
    public static Reply accepted(Object json) {
        return withStatus(202, json);
    }

    /** Creates a 204 response without a body. */
    public static Reply noContent() {
        return new Reply(204, Body.of(new byte[0]), JSON, "");
    }

    public static Reply withStatus(int status, Object json) {
        return new Reply(status, Body.of(Json.bytes(json)), JSON, "");
    }

    public static Reply text(String text, String contentType) {
        return new Reply(200, Body.of(text.getBytes(StandardCharsets.UTF_8)), contentType, "");
    }

    /** Creates a JSON response that the caller keeps for as long as the gateway runs, and that all clients share. */
    public static Reply permanent(String json) {
        return new Reply(200, Body.permanent(json.getBytes(StandardCharsets.UTF_8)), JSON, "");
    }

    /** Returns a copy with a description for the audit log. */
    public Reply auditNote(String description) {
        return new Reply(status, body, contentType, description);
    }
}
