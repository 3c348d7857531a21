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
        String method, String path, Permission permission, List<String> keys, List<String> query, Handler handler) {
    /** The query parameter that selects a coin. */
    public static final String COIN = "coin";

    /** The body field that holds a file in Base64. A route that has it accepts a larger body; see {@link Uploads}. */
    public static final String FILE = "file";

    /** The body field with the edits of a reconciliation sheet, which cannot be split among several requests. */
    public static final String EDITS = "edits";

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
     * Creates a GET route.
     *
     * @param view computes the object that is serialized as the JSON response
     */
    public static ApiRoute get(String path, Permission permission, Function<ApiRequest, Object> view) {
        return read(path, permission, request -> Reply.ok(view.apply(request)));
    }

    /** Creates a GET route for a list that is not paginated. */
    public static ApiRoute list(String path, Permission permission, Function<ApiRequest, List<?>> items) {
        return get(path, permission, request -> Page.whole(items.apply(request)));
    }

    /** Creates a GET route whose response is not JSON or has its own status code. */
    public static ApiRoute read(String path, Permission permission, Handler handler) {
        return new ApiRoute("GET", path, permission, List.of(), List.of(), handler);
    }

    /**
     * Creates a POST route.
     *
     * @param keys the allowed body fields; empty if it takes no body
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

    /** Returns a copy that also accepts these query parameters. */
    public ApiRoute withQueryParameters(String... parameters) {
        List<String> all = Stream.concat(query.stream(), Stream.of(parameters)).toList();
        return new ApiRoute(method, path, permission, keys, all, handler);
    }

    /** Returns a copy that accepts the pagination parameters. */
    public ApiRoute paginated() {
        return withQueryParameters("limit", "cursor");
    }

    /** Returns a copy that accepts the {@code coin} parameter. */
    public ApiRoute withCoins() {
        return withQueryParameters(COIN);
    }

    /** Returns whether the route accepts the {@code coin} parameter. */
    public boolean acceptsCoin() {
        return query.contains(COIN);
    }

    /** Returns whether this route imitates the API of other pool software, and so is not part of this API. */
    public boolean isCompatibilityRoute() {
        return !path.startsWith("/api/v1/") && !path.equals("/metrics") && permission != Permission.OPEN;
    }

    /** Returns whether the route is read-only. */
    public boolean isRead() {
        return method.equals("GET");
    }

    /** Returns a copy that requires another permission. */
    public ApiRoute requiring(Permission newPermission) {
        return new ApiRoute(method, path, newPermission, keys, query, handler);
    }

    /** Returns a copy with another handler. */
    public ApiRoute withHandler(Handler newHandler) {
        return new ApiRoute(method, path, permission, keys, query, newHandler);
    }

    /** Returns whether the route takes a JSON object as its body. */
    public boolean takesBody() {
        return !keys.isEmpty();
    }

    /** Returns the path in Vert.x notation, such as {@code /api/v1/blocks/:hash}. */
    public String routerPath() {
        return PARAMETER.matcher(path).replaceAll(":$1");
    }

    /** Returns whether a request's path matches this route. */
    public boolean matches(String requestPath) {
        return Pattern.matches(PARAMETER.matcher(path).replaceAll("[^/]+"), requestPath);
    }
}
