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
final class RequestKeyValidator {
    /** Clients request the first page with an empty cursor, and forms send an empty search field. */
    private static final Set<String> MAY_BE_EMPTY = Set.of("cursor", "after", "search");

    /** Body fields in which null restores the pool's default, whereas omitting them keeps the current value. */
    private static final Set<String> MAY_BE_NULL = Set.of("feeBasisPoints");

    private RequestKeyValidator() {}

    /**
     * Validates the query parameters and body fields.
     *
     * @param query the parameters, in request order
     * @param body a JSON object, or null
     * @throws ProblemException naming the offending key and the one that was probably meant
     */
    static void validate(ApiRoute route, List<Map.Entry<String, String>> query, @Nullable JsonNode body) {
        if (route.permission() == Permission.OPEN) {
            return; // Health probes always get a response, whatever their query contains.
        }
        Set<String> seen = new HashSet<>();
        for (Map.Entry<String, String> parameter : query) {
            String key = parameter.getKey();
            if (route.isCompatibilityRoute() && !key.equals(ApiRoute.COIN)) {
                continue; // Apps add cache-busting parameters, which the imitated pool software ignores.
            }
            if (!route.query().contains(key)) {
                throw unknownInQuery(key, route);
            }
            if (!seen.add(key)) {
                throw ApiRequest.badRequest("'" + key + "' is in the query twice: give it once");
            }
            if (parameter.getValue().isBlank() && !(route.isRead() && MAY_BE_EMPTY.contains(key))) {
                throw ApiRequest.badRequest("'" + key + "' is empty in the query: give it a value, or leave it out");
            }
        }
        if (body != null) {
            body.fieldNames().forEachRemaining(key -> {
                if (!route.keys().contains(key)) {
                    throw unknownInBody(key, route);
                }
            });
            // An explicit null is not the same as an omitted field: the client meant something by it.
            for (Map.Entry<String, JsonNode> field : body.properties()) {
                if (field.getValue().isNull() && !MAY_BE_NULL.contains(field.getKey())) {
                    throw ApiRequest.badRequest("'" + field.getKey() + "' is null: give it a value, or leave it out");
                }
            }
        }
    }

    private static ProblemException unknownInQuery(String key, ApiRoute route) {
        if (key.equals(ApiRoute.COIN)) {
            return ApiRequest.badRequest("This route is not specific to a coin: leave coin out");
        }
        if (route.keys().contains(key)) {
            return ApiRequest.badRequest("'" + key + "' is in the query, but belongs in the body: {\"" + key + "\":…}");
        }
        return ApiRequest.badRequest("The query has '" + truncate(key) + "', which this route does not know. "
                + (route.query().isEmpty() ? "It takes no parameters" : "It takes " + String.join(", ", route.query()))
                + suggestion(key, route.query()));
    }

    private static ProblemException unknownInBody(String key, ApiRoute route) {
        if (!route.takesBody()) {
            return ApiRequest.badRequest("This route takes no request body: omit it, or send {}"
                    + (route.query().contains(key) ? "; '" + key + "' belongs in the query: ?" + key + "=…" : ""));
        }
        return ApiRequest.badRequest("The body has '" + truncate(key) + "', which this route does not know. It takes "
                + String.join(", ", route.keys())
                + (route.acceptsCoin() ? "; a coin is named in the query, as ?coin=TICKER" : "")
                + suggestion(key, route.keys()));
    }

    /**
     * Returns a "Did you mean" suffix with the closest valid key, or an empty string.
     *
     * @param key the key as it was sent; an overlong one gets no suggestion
     */
    private static String suggestion(String key, List<String> validKeys) {
        return truncate(key).equals(key)
                ? NearestKey.of(key, validKeys)
                        .map(nearest -> ". Did you mean '" + nearest + "'?")
                        .orElse("")
                : "";
    }

    private static String truncate(String key) {
        return key.length() > ApiRequest.MAX_TEXT_CHARS ? key.substring(0, ApiRequest.MAX_TEXT_CHARS) + "…" : key;
    }
}
