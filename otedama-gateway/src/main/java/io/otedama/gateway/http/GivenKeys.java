package io.otedama.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.error.NearestKey;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Validates the names of a request's query parameters and JSON body fields before its handler runs. An unknown or
 * empty one is rejected rather than ignored, because it may have been meant to restrict the request: ignoring a
 * misspelled {@code dryRun}, for example, would turn a preview into a real change.
 */
@SuppressWarnings("removal")
final class GivenKeys {
    /** Programs ask for the first page with the cursor that they have not got yet, and forms send an empty search field. */
    private static final Set<String> MAY_BE_EMPTY = Set.of("cursor", "after", "search");

    private GivenKeys() {}

    /**
     * @param query in the order given
     * @param body an object, or null
     * @throws ProblemException which names the key, and the one that was probably meant
     */
    static void requireUnderstood(ApiRoute route, List<Map.Entry<String, String>> query, @Nullable JsonNode body) {
        if (route.need() == Permission.OPEN) {
            return; // whoever asks whether the pool lives is answered, whatever else is in the address
        }
        Set<String> seen = new HashSet<>();
        for (Map.Entry<String, String> given : query) {
            String key = given.getKey();
            if (route.isForeign() && !key.equals(ApiRoute.COIN)) {
                continue; // apps add a query to keep caches away, which those programs pass over
            }
            if (!route.query().contains(key)) {
                throw unknownInQuery(key, route);
            }
            if (!seen.add(key)) {
                throw ApiRequest.bad("'" + key + "' is in the query twice: give it once");
            }
            if (given.getValue().isBlank() && !(route.isRead() && MAY_BE_EMPTY.contains(key))) {
                throw ApiRequest.bad("'" + key + "' is empty in the query: give it a value, or leave it out");
            }
        }
        if (body != null) {
            body.fieldNames().forEachRemaining(key -> {
                if (!route.keys().contains(key)) {
                    throw unknownInBody(key, route);
                }
            });
            // null is not the same as nothing said: whoever sends it had something in mind
            for (Map.Entry<String, JsonNode> field : body.properties()) {
                if (field.getValue().isNull()) {
                    throw ApiRequest.bad("'" + field.getKey() + "' is null: give it a value, or leave it out");
                }
            }
        }
    }

    private static ProblemException unknownInQuery(String key, ApiRoute route) {
        if (key.equals(ApiRoute.COIN)) {
            return ApiRequest.bad("This route is not specific to a coin: leave coin out");
        }
        if (route.keys().contains(key)) {
            return ApiRequest.bad("'" + key + "' is in the query, but belongs in the body: {\"" + key + "\":…}");
        }
        return ApiRequest.bad("The query has '" + shown(key) + "', which this route does not know. "
                + (route.query().isEmpty() ? "It takes no parameters" : "It takes " + String.join(", ", route.query()))
                + meant(key, route.query()));
    }

    private static ProblemException unknownInBody(String key, ApiRoute route) {
        if (!route.takesBody()) {
            return ApiRequest.bad("This route takes no request body: omit it, or send {}"
                    + (route.query().contains(key) ? "; '" + key + "' belongs in the query: ?" + key + "=…" : ""));
        }
        return ApiRequest.bad("The body has '" + shown(key) + "', which this route does not know. It takes "
                + String.join(", ", route.keys())
                + (route.ofCoins() ? "; a coin is named in the query, as ?coin=TICKER" : "")
                + meant(key, route.keys()));
    }

    /**
     * The likeliest of the keys that there are, as the end of a sentence.
     *
     * @param key as it was written; a long one is none of them
     */
    private static String meant(String key, List<String> known) {
        return shown(key).equals(key)
                ? NearestKey.of(key, known)
                        .map(near -> ". Did you mean '" + near + "'?")
                        .orElse("")
                : "";
    }

    private static String shown(String key) {
        return key.length() > ApiRequest.MAX_TEXT_CHARS ? key.substring(0, ApiRequest.MAX_TEXT_CHARS) + "…" : key;
    }
}
