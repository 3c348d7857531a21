package io.otedama.gateway.route;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.activity.ActivityEntry.Outcome;
import io.otedama.activity.ActivityLog;
import io.otedama.activity.Change;
import io.otedama.activity.Retention;
import io.otedama.gateway.auth.Authenticator;
import io.otedama.gateway.auth.Scope;
import io.otedama.gateway.http.ApiRequest;
import io.otedama.gateway.http.ApiRoute;
import io.otedama.gateway.http.ProblemException;
import io.otedama.gateway.http.Reply;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Records the requests that may change something in the activity log. The gateway passes every route through it, and the
 * entry's title comes from the route's operation, so a new route is recorded without any code of its own. Thread-safe.
 */
public final class ActivityRecorder {
    private final Supplier<ActivityLog> log;
    private final Authenticator authenticator;

    public ActivityRecorder(Supplier<ActivityLog> log, Authenticator authenticator) {
        this.log = log;
        this.authenticator = authenticator;
    }

    /** Returns the route with a handler that records. It runs only for a caller who has the route's permission. */
    public ApiRoute recording(ApiRoute route) {
        // An owner's requests may hold contact details, and must not flood the log. The ledger records what they
        // change.
        return route.operation().isEmpty()
                ? route
                : route.withHandler(
                        request -> isDryRun(request) ? route.handler().handle(request) : record(route, request));
    }

    private static boolean isDryRun(ApiRequest request) {
        JsonNode body = request.body();
        return (body != null && body.path(ApiRoute.DRY_RUN).booleanValue())
                || "true".equals(request.query().get(ApiRoute.DRY_RUN));
    }

    private Reply record(ApiRoute route, ApiRequest request) {
        Retention retention = request.caller().has(Scope.ADMIN_WRITE) ? Retention.ARCHIVED : Retention.RECENT;
        ActivityLog.Recording recording = log.get()
                .begin(
                        authenticator.actorOf(request.caller()),
                        Change.of(route.operation().orElseThrow(), describe(route, request)),
                        retention);
        try {
            Reply reply = recording.quietly(() -> route.handler().handle(request));
            recording.end(outcomeOf(reply.status()), reply.auditNote());
            return reply;
        } catch (ProblemException e) {
            recording.end(outcomeOf(e.type().status()), String.valueOf(e.getMessage()));
            throw e;
        } catch (RuntimeException e) {
            recording.fail(e);
            throw e;
        }
    }

    private static Outcome outcomeOf(int status) {
        if (status >= 400) {
            return status < 500 ? Outcome.FAILED : Outcome.UNKNOWN;
        }
        return status == 202 ? Outcome.STARTED : Outcome.DONE;
    }

    /** Returns the request, with its parameters decoded so that a search finds them. */
    private static String describe(ApiRoute route, ApiRequest request) {
        String path = route.path();
        for (Map.Entry<String, String> parameter : request.path().entrySet()) {
            path = path.replace("{" + parameter.getKey() + "}", parameter.getValue());
        }
        String query = new TreeMap<>(request.query())
                .entrySet().stream().map(Object::toString).collect(Collectors.joining("&"));
        JsonNode body = withoutFile(request.body());
        return route.method() + " " + path + (query.isEmpty() ? "" : "?" + query)
                + (body == null || body.isEmpty() ? "" : " " + body);
    }

    /** An upload is large, may be the wrong file, and is in Base64, where no secret can be recognised. */
    private static @Nullable JsonNode withoutFile(@Nullable JsonNode body) {
        return body instanceof ObjectNode fields
                ? fields.objectNode().<ObjectNode>setAll(fields).without(ApiRoute.FILE)
                : body;
    }
}
