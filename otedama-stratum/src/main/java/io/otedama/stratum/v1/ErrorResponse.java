package io.otedama.stratum.v1;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.internal.Calls;
import io.otedama.share.ShareVerdict;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An error response of a Stratum V1 server, parsed from any of the formats that pools use:
 *
 * <pre>
 *   "error":[21,"Job not found",null]      "error":{"code":21,"message":"…"}      "error":"Stale"
 *   "reject-reason":"Above target 2"       "result":false, no error
 * </pre>
 *
 * @param code the server's code; inferred from the message if the format has none
 */
public record ErrorResponse(int code, String message) {
    private static final int MAX_MESSAGE_CHARS = 200;

    /** Parses a response. Returns {@code null} if it reports success. */
    public static @Nullable ErrorResponse read(JsonNode reply) {
        JsonNode error = reply.path("error");
        if (isPresent(error)) {
            return ofError(error);
        }
        JsonNode reason = reply.path("reject-reason");
        if (reason.isTextual()) {
            return ofMessage(reason.textValue());
        }
        JsonNode result = reply.path("result");
        boolean success =
                !result.isMissingNode() && !result.isNull() && !(result.isBoolean() && !result.booleanValue());
        return success ? null : ofMessage("");
    }

    private static boolean isPresent(JsonNode error) {
        return error.isTextual() || error.isNumber() || (error.isContainerNode() && !error.isEmpty());
    }

    private static ErrorResponse ofError(JsonNode error) {
        if (error.isTextual()) {
            return ofMessage(error.textValue());
        }
        JsonNode code = error.isArray() ? error.path(0) : error.isObject() ? error.path("code") : error;
        JsonNode text = error.isArray() ? error.path(1) : error.path("message");
        String message = truncate(text.asText(""));
        return code.isInt() ? new ErrorResponse(code.intValue(), message) : ofCodeText(code.asText(""), message);
    }

    private static ErrorResponse ofCodeText(String code, String message) {
        return Calls.parsed(() -> new ErrorResponse(Integer.parseInt(code), message))
                .orElseGet(() -> ofMessage(message.isEmpty() ? code : message));
    }

    private static ErrorResponse ofMessage(String text) {
        return new ErrorResponse(codeOf(text), truncate(text));
    }

    /** Returns the usual error code for a server's message, or 20 if the message names no known reason. */
    public static int codeOf(String message) {
        String text = message.toLowerCase(Locale.ROOT);
        if (Stream.of("stale", "job not found", "invalid jobid", "unknown-work").anyMatch(text::contains)) {
            return ShareVerdict.JOB_NOT_FOUND.code();
        }
        if (text.contains("duplicate")) {
            return ShareVerdict.DUPLICATE.code();
        }
        if (text.contains("above target") || text.contains("low diff") || text.contains("high-hash")) {
            return ShareVerdict.LOW_DIFFICULTY.code();
        }
        if (text.contains("unauthori")) {
            return ShareVerdict.UNAUTHORIZED.code();
        }
        return text.contains("not subscribed") ? ShareVerdict.NOT_SUBSCRIBED.code() : V1Replies.OTHER;
    }

    private static String truncate(String text) {
        return text.length() <= MAX_MESSAGE_CHARS ? text : text.substring(0, MAX_MESSAGE_CHARS);
    }
}
