package io.otedama.gateway.http;

import io.otedama.gateway.view.Page;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One operation of the API: its method, path, required permission, accepted parameters and handler.
 *
 * @param method GET, POST, PUT or DELETE
 * @param path in OpenAPI notation, such as {@code /api/v1/blocks/{hash}}
 * @param keys the fields that its JSON body may have; empty if it takes no body
 * @param query the query parameters that it accepts
 */
public record ApiRoute(
        String method, String path, Permission need, List<String> keys, List<String> query, Handler handler) {
    /** Parameter that names the coin which a query is about. */
    public static final String COIN = "coin";

    private static final Pattern PARAMETER = Pattern.compile("\\{([a-zA-Z]+)}");

    /** Handles a request on a worker thread; may block on the query store. */
    @FunctionalInterface
    public interface Handler {
        /**
         * @throws ProblemException for an error to report to the client
         */
        Reply handle(ApiRequest request);
    }

    public ApiRoute {
        keys = List.copyOf(keys);
        query = List.copyOf(query);
    }

    /**
     * @param view becomes the JSON of the answer
     */
    public static ApiRoute get(String path, Permission need, Function<ApiRequest, Object> view) {
        return read(path, need, request -> Reply.ok(view.apply(request)));
    }

    /** A list that comes whole. */
    public static ApiRoute list(String path, Permission need, Function<ApiRequest, List<?>> items) {
        return get(path, need, request -> Page.whole(items.apply(request)));
    }

    /** For an answer that is no JSON, or has a status of its own. */
    public static ApiRoute read(String path, Permission need, Handler handler) {
        return new ApiRoute("GET", path, need, List.of(), List.of(), handler);
    }

    /**
     * @param keys none: an order without further words
     */
    public static ApiRoute post(String path, List<String> keys, Handler handler) {
        return new ApiRoute("POST", path, Permission.ADMIN_WRITE, keys, List.of(), handler);
    }

    public static ApiRoute put(String path, List<String> keys, Handler handler) {
        return new ApiRoute("PUT", path, Permission.ADMIN_WRITE, keys, List.of(), handler);
    }

    public static ApiRoute delete(String path, Handler handler) {
        return new ApiRoute("DELETE", path, Permission.ADMIN_WRITE, List.of(), List.of(), handler);
    }

    /** The same, whose query may have these parameters as well. */
    public ApiRoute taking(String... parameters) {
        List<String> all = Stream.concat(query.stream(), Stream.of(parameters)).toList();
        return new ApiRoute(method, path, need, keys, all, handler);
    }

    /** The same, a list that comes in pages. */
    public ApiRoute inPages() {
        return taking("limit", "cursor");
    }

    /** The same, which minds what coin the query names. */
    public ApiRoute withCoins() {
        return taking(COIN);
    }

    /** Returns whether the route accepts the {@code coin} parameter. */
    public boolean ofCoins() {
        return query.contains(COIN);
    }

    /** In the form of another pool's program, and so outside this API. */
    public boolean isForeign() {
        return !path.startsWith("/api/v1/") && !path.equals("/metrics") && need != Permission.OPEN;
    }

    /** Changes nothing. */
    public boolean isRead() {
        return method.equals("GET");
    }

    /** The same with another answer. */
    public ApiRoute answeredBy(Handler other) {
        return new ApiRoute(method, path, need, keys, query, other);
    }

    /** A JSON object. */
    public boolean takesBody() {
        return !keys.isEmpty();
    }

    /** The path as a Vert.x route: {@code /api/v1/blocks/:hash}. */
    public String routerPath() {
        return PARAMETER.matcher(path).replaceAll(":$1");
    }

    /** True when a request's path is this one. */
    public boolean matches(String requestPath) {
        return Pattern.matches(PARAMETER.matcher(path).replaceAll("[^/]+"), requestPath);
    }
}
