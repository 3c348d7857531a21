package io.otedama.gateway.http;

import io.vertx.core.http.HttpServerRequest;
import java.util.List;

/**
 * Rejects cross-site requests from browsers, unless they come from a configured origin. The API uses no cookies, so this is
 * defence in depth against CSRF.
 */
public final class OriginRule {
    private final List<String> allowed;

    /**
     * @param allowed the configured origins, such as {@code https://stats.example.org}
     */
    public OriginRule(List<String> allowed) {
        this.allowed = List.copyOf(allowed);
    }

    public List<String> allowed() {
        return allowed;
    }

    /**
     * Checks the request's origin. A request without one is either not from a browser or a simple read.
     *
     * @throws ProblemException if another site's page sent it
     */
    public void require(HttpServerRequest request) {
        String origin = request.getHeader("Origin");
        String host = request.getHeader("Host");
        if (origin == null || allowed.stream().anyMatch(origin::equalsIgnoreCase)) {
            return;
        }
        if (host == null || !origin.equalsIgnoreCase((request.isSSL() ? "https://" : "http://") + host)) {
            throw rejection();
        }
    }

    /**
     * Checks the origin of a request that changes state. Without an Origin header, the browser's Sec-Fetch-Site header
     * decides.
     */
    void requireForChange(HttpServerRequest request) {
        require(request);
        String site = request.getHeader("Sec-Fetch-Site");
        if (request.getHeader("Origin") == null
                && site != null
                && !site.equals("same-origin")
                && !site.equals("none")) {
            throw rejection();
        }
    }

    private static ProblemException rejection() {
        return new ProblemException(
                ProblemType.CROSS_ORIGIN, "Use the gateway's own dashboard, or add this origin to httpOrigins");
    }
}
