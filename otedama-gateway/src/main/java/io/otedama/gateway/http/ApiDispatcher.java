package io.otedama.gateway.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.otedama.error.PoolException;
import io.otedama.error.StoreException;
import io.otedama.gateway.auth.Caller;
import io.otedama.gateway.view.HistoryViews.BusyException;
import io.otedama.gateway.view.PictureCache.NotStartedException;
import io.otedama.security.RepeatLog;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks a request on the event loop, runs its handler on a worker thread, and writes the response back on the event loop. */
final class ApiDispatcher {
    /** The path parameters that name an account or worker. The guard's routes also use the name as it was typed. */
    private static final List<String> NAMES = List.of("account", "name");

    private static final byte[] NOTHING = "{}".getBytes(StandardCharsets.US_ASCII);
    private static final Logger LOG = LoggerFactory.getLogger(ApiDispatcher.class);
    private static final String BEARER = "Bearer ";

    /** Basic credentials are meant for a reverse proxy, which may forward the header. */
    private static final String BASIC = "Basic ";

    private static final int MAX_CREDENTIAL_CHARS = 4_200;
    private static final long BUSY_SECONDS = 1;
    private static final int MAX_ORDER_CHARS = 500;

    private final ApiContext terms;
    private final RepeatLog log = new RepeatLog(LOG);

    ApiDispatcher(ApiContext terms) {
        this.terms = terms;
    }

    /** Checks a request and queues it for a worker thread. Runs on the event loop. */
    void handle(RoutingContext context, ApiRoute route) {
        try {
            HttpServerRequest request = context.request();
            InetAddress address = terms.addresses().of(request);
            boolean probe = route.need()
                    == Permission.OPEN; // Health probes are never rate-limited or queued behind other requests.
            String credential = credential(request, probe);
            ProblemException tooOften = probe ? null : tooOften(request, address);
            if (tooOften != null
                    && (credential == null || !terms.authenticator().isListed(credential))) {
                throw tooOften;
            }
            if (!route.isRead()) {
                terms.origins().requireForChange(request);
            }
            byte[] body = body(context, route);
            Map<String, String> path = new HashMap<>(context.pathParams());
            List<Map.Entry<String, String>> query = context.queryParams().entries();
            Asked asked = new Asked(
                    request, address, credential, tooOften, terms.access().of(context));
            Context loop = Vertx.currentContext();
            boolean taken = terms.pools().offer(route, credential != null, () -> {
                ReplyWriter.Rendered rendered = work(asked, route, path, query, body);
                loop.runOnContext(back -> ReplyWriter.write(context, rendered));
            });
            if (!taken) {
                throw new ProblemException(
                        ProblemType.UNAVAILABLE, "Too many requests are queued; try again shortly", BUSY_SECONDS);
            }
        } catch (ProblemException e) {
            ReplyWriter.refuse(context, e);
        } catch (IllegalArgumentException e) { // The query cannot be decoded.
            ProblemException bad = ApiRequest.bad("The request's path or query is malformed");
            ReplyWriter.write(context, ReplyWriter.render(bad, "/"));
        }
    }

    /**
     * A request, its client, and the result of the rate limit check.
     *
     * @param tooOften the error to return because the client exceeded its rate limit, unless it presents a valid
     *     credential
     */
    private record Asked(
            HttpServerRequest request,
            InetAddress address,
            @Nullable String credential,
            @Nullable ProblemException tooOften,
            AccessRule access) {}

    /**
     * Returns the request body. Runs on the event loop.
     *
     * @return null for a read-only route
     * @throws ProblemException if the content type is not JSON
     */
    private static byte @Nullable [] body(RoutingContext context, ApiRoute route) {
        if (route.isRead()) {
            return null;
        }
        Buffer sent = context.body().buffer();
        if (sent == null || sent.length() == 0) {
            return NOTHING;
        }
        if (route.takesBody() && !isJson(context.request().getHeader("Content-Type"))) {
            throw new ProblemException(ProblemType.NOT_JSON, "Send Content-Type: application/json");
        }
        return sent.getBytes();
    }

    private static boolean isJson(@Nullable String type) {
        return type != null && type.split(";", -1)[0].trim().equalsIgnoreCase("application/json");
    }

    private @Nullable ProblemException tooOften(HttpServerRequest request, InetAddress address) {
        long waitNs = terms.waitNs(request, address);
        return waitNs == 0
                ? null
                : new ProblemException(
                        ProblemType.TOO_MANY_REQUESTS,
                        "Rate limit exceeded for this IP address",
                        TimeUnit.NANOSECONDS.toSeconds(waitNs) + 1);
    }

    /** Returns the bearer credential. Health probes are served whatever their Authorization header contains. */
    private static @Nullable String credential(HttpServerRequest request, boolean probe) {
        String header = request.getHeader("Authorization");
        if (header == null || header.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
            return null;
        }
        if (header.regionMatches(true, 0, BEARER, 0, BEARER.length()) && header.length() <= MAX_CREDENTIAL_CHARS) {
            return header.substring(BEARER.length()).trim();
        }
        if (probe) {
            return null;
        }
        throw new ProblemException(ProblemType.UNAUTHORIZED, "Write: Authorization: Bearer …");
    }

    /** Authenticates and authorizes the request, runs its handler and renders the response. Runs on a worker thread. */
    private ReplyWriter.Rendered work(
            Asked asked,
            ApiRoute route,
            Map<String, String> path,
            List<Map.Entry<String, String>> given,
            byte @Nullable [] body) {
        String requestPath = asked.request.path();
        try {
            Caller caller = caller(asked, route);
            NAMES.forEach(name ->
                    path.computeIfPresent(name, (n, typed) -> terms.access().known(withDots(typed))));
            asked.access.require(route.need(), caller, path.get("account"));
            JsonNode json = body == null ? null : Json.object(body);
            GivenKeys.requireUnderstood(route, given, json);
            Map<String, String> query = new HashMap<>();
            given.forEach(entry -> query.putIfAbsent(entry.getKey(), entry.getValue()));
            query.computeIfPresent("account", (n, typed) -> terms.access().known(typed));
            Reply reply =
                    route.handler().handle(new ApiRequest(path, query, json, caller, asked.access, terms.coins()));
            if (!route.isRead()) {
                log(asked.request, json, caller, reply);
            }
            return ReplyWriter.render(route, reply, caller);
        } catch (ProblemException e) {
            return ReplyWriter.render(e, requestPath);
        } catch (RuntimeException | Error e) {
            return ReplyWriter.render(asProblem(e, route), requestPath);
        }
    }

    private Caller caller(Asked asked, ApiRoute route) {
        boolean probe = route.need() == Permission.OPEN;
        if (asked.credential == null || (probe && !terms.authenticator().isListed(asked.credential))) {
            return Caller.ANYBODY; // Verifying the signatures of unknown tokens would delay other health probes.
        }
        try {
            return terms.caller(asked.credential, asked.address);
        } catch (ProblemException e) {
            if (probe) {
                return Caller.ANYBODY;
            }
            throw asked.tooOften == null ? e : asked.tooOften;
        }
    }

    /**
     * Writes the audit log entry for a change: the caller, the request with its body truncated to one line, and the
     * outcome.
     */
    private static void log(HttpServerRequest asked, @Nullable JsonNode body, Caller caller, Reply reply) {
        String order = body == null || body.isEmpty() ? "" : " " + body;
        LOG.info(
                "{} {}{} by key or token {}{}",
                asked.method(),
                asked.uri(),
                order.length() > MAX_ORDER_CHARS ? order.substring(0, MAX_ORDER_CHARS) + "…" : order,
                caller.id(),
                reply.about().isEmpty() ? "" : ": " + reply.about());
    }

    private ProblemException asProblem(Throwable e, ApiRoute route) {
        if (e instanceof BusyException) {
            return new ProblemException(ProblemType.UNAVAILABLE, String.valueOf(e.getMessage()), BUSY_SECONDS);
        }
        if (e instanceof NotStartedException) {
            return new ProblemException(ProblemType.UNAVAILABLE, String.valueOf(e.getMessage()), 2 * BUSY_SECONDS);
        }
        if (e instanceof StoreException) {
            log.warn("store", "The query store failed for " + route.path() + ": " + e.getMessage());
            return new ProblemException(ProblemType.UNAVAILABLE, "The pool's query store is unavailable", 5);
        }
        if (e instanceof PoolException) {
            return new ProblemException(ProblemType.CONFLICT, String.valueOf(e.getMessage()));
        }
        log.error(route.path(), route.method() + " " + route.path() + " failed", e);
        return new ProblemException(ProblemType.INTERNAL, "See the pool's log for details");
    }

    /**
     * URL normalization removes the path segments {@code .} and {@code ..} even when they are percent-encoded, so a client writes those
     * names with fullwidth full stops. Names are ASCII, which makes this unambiguous.
     */
    private static String withDots(String name) {
        return name.replace('\uff0e', '.');
    }
}
