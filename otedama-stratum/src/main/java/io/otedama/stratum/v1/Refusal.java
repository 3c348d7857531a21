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
public record Refusal(int code, String message) {
    private static final int MAX_MESSAGE_CHARS = 200;

    /** Parses a response. Returns {@code null} if it reports success. */
    public static @Nullable Refusal read(JsonNode reply) {
        JsonNode error = reply.path("error");
        if (isGiven(error)) {
            return ofError(error);
        }
        JsonNode reason = reply.path("reject-reason");
        if (reason.isTextual()) {
            return ofWords(reason.textValue());
        }
        JsonNode result = reply.path("result");
        boolean yes = !result.isMissingNode() && !result.isNull() && !(result.isBoolean() && !result.booleanValue());
        return yes ? null : ofWords("");
    }

    private static boolean isGiven(JsonNode error) {
        return error.isTextual() || error.isNumber() || (error.isContainerNode() && !error.isEmpty());
    }

    private static Refusal ofError(JsonNode error) {
        if (error.isTextual()) {
            return ofWords(error.textValue());
        }
        JsonNode code = error.isArray() ? error.path(0) : error.isObject() ? error.path("code") : error;
        JsonNode words = error.isArray() ? error.path(1) : error.path("message");
        String message = cut(words.asText(""));
        return code.isInt() ? new Refusal(code.intValue(), message) : ofCodeText(code.asText(""), message);
    }

    private static Refusal ofCodeText(String code, String message) {
        return Calls.parsed(() -> new Refusal(Integer.parseInt(code), message))
                .orElseGet(() -> ofWords(message.isEmpty() ? code : message));
    }

    private static Refusal ofWords(String words) {
        return new Refusal(codeOf(words), cut(words));
    }

    /** Returns the usual error code for a server's message, or 20 if the message names no known reason. */
    public static int codeOf(String message) {
        String words = message.toLowerCase(Locale.ROOT);
        if (Stream.of("stale", "job not found", "invalid jobid", "unknown-work").anyMatch(words::contains)) {
            return ShareVerdict.JOB_NOT_FOUND.code();
        }
        if (words.contains("duplicate")) {
            return ShareVerdict.DUPLICATE.code();
        }
        if (words.contains("above target") || words.contains("low diff") || words.contains("high-hash")) {
            return ShareVerdict.LOW_DIFFICULTY.code();
        }
        if (words.contains("unauthori")) {
            return ShareVerdict.UNAUTHORIZED.code();
        }
        return words.contains("not subscribed") ? ShareVerdict.NOT_SUBSCRIBED.code() : V1Replies.OTHER;
    }

    private static String cut(String words) {
        return words.length() <= MAX_MESSAGE_CHARS ? words : words.substring(0, MAX_MESSAGE_CHARS);
    }
}
