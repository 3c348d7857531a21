package io.otedama.gateway.http;

import io.vertx.core.http.HttpServerRequest;
import java.util.List;

/**
 * Which pages in browsers may talk to the gateway: its own, and those of configured origins. No cookie opens anything here, so
 * another site's page could do nothing with its visitor's rights; it is refused all the same.
 *
 * @param allowed such as {@code https://stats.example.org}
 */
public record OriginRule(List<String> allowed) {
    /**
     * A request without an origin is of no browser, or a plain read.
     *
     * @throws ProblemException when another site's page has sent it
     */
    public void require(HttpServerRequest request) {
        String origin = request.getHeader("Origin");
        String host = request.getHeader("Host");
        if (origin == null || allowed.stream().anyMatch(origin::equalsIgnoreCase)) {
            return;
        }
        if (host == null || !origin.equalsIgnoreCase((request.isSSL() ? "https://" : "http://") + host)) {
            throw refusal();
        }
    }

    /** The same for a request that changes something: without an origin, what the browser says of the site counts. */
    void requireForChange(HttpServerRequest request) {
        require(request);
        String site = request.getHeader("Sec-Fetch-Site");
        if (request.getHeader("Origin") == null
                && site != null
                && !site.equals("same-origin")
                && !site.equals("none")) {
            throw refusal();
        }
    }

    private static ProblemException refusal() {
        return new ProblemException(ProblemType.CROSS_ORIGIN, "Use a page of this gateway, or have its origin allowed");
    }
}
