package io.otedama.gateway.http;

import io.otedama.security.AddressRange;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Protects a gateway against DNS rebinding, in which a web site points its own name at a private address so that its
 * scripts can read the services there. Such a request has a {@code Host} that anybody could have registered, and that
 * belongs to no configured origin.
 *
 * <p>A gateway on a loopback address rejects it. On any other address the same request may come from a public pool's
 * visitor through address translation, so it is served, but the {@link AccessRule} withholds the lists of miners.
 */
public final class HostRule {
    private static final String REBINDING_SUSPECTED = HostRule.class.getName();
    private static final int HTTP_PORT = 80;

    /** Local networks use these domains, and the public DNS does not delegate them. */
    private static final List<String> LOCAL_DOMAINS =
            List.of(".localhost", ".local", ".localdomain", ".lan", ".home", ".home.arpa", ".internal");

    private static final AddressRange UNIQUE_LOCAL = AddressRange.parse("fc00::/7");

    private final boolean loopbackOnly;
    private final Set<String> trustedHosts;
    private final Addresses addresses;

    /**
     * @param listen the gateway's bind address
     * @param origins the allowed origins; their hosts count as names of this gateway, for example behind a proxy
     */
    public HostRule(InetAddress listen, List<String> origins, Addresses addresses) {
        this.loopbackOnly = listen.isLoopbackAddress();
        this.trustedHosts = origins.stream()
                .map(origin -> URI.create(origin).getHost().toLowerCase(Locale.ROOT))
                .collect(Collectors.toUnmodifiableSet());
        this.addresses = addresses;
    }

    /** Mounts this check. Call before mounting any other route. */
    public void mountOn(Router router) {
        router.route().handler(this::check);
    }

    private void check(RoutingContext context) {
        HttpServerRequest request = context.request();
        HostAndPort authority = request.authority();
        if (authority == null || isTrusted(authority.host())) {
            context.next();
        } else if (loopbackOnly) {
            ReplyWriter.sendProblem(
                    context,
                    new ProblemException(
                            ProblemType.CROSS_ORIGIN,
                            "This gateway listens on loopback and does not accept that Host name. Add the name's origin to httpOrigins"));
        } else {
            // Over TLS the browser has already rejected the certificate, which is not for the attacker's name.
            boolean isSuspect = !request.isSSL()
                    && isDirect(
                            Addresses.of(request.remoteAddress()),
                            authority.port(),
                            request.localAddress().port());
            context.put(REBINDING_SUSPECTED, isSuspect).next();
        }
    }

    /**
     * Returns whether a browser on a private network has connected without a reverse proxy. A script can forge a proxy's
     * headers, but not the port in {@code Host}.
     *
     * @param hostPort negative if {@code Host} names none
     */
    boolean isDirect(InetAddress peer, int hostPort, int listenPort) {
        boolean isPrivate = peer.isLoopbackAddress()
                || peer.isSiteLocalAddress()
                || peer.isLinkLocalAddress()
                || UNIQUE_LOCAL.contains(peer);
        return isPrivate && !addresses.isProxy(peer) && (hostPort < 0 ? HTTP_PORT : hostPort) == listenPort;
    }

    /** Returns whether the host is one of the operator's names, or a name that no web site can have. */
    boolean isTrusted(@Nullable String host) {
        if (host == null || host.indexOf('.') < 0) {
            return true; // A name without a dot cannot be registered.
        }
        String name = host.toLowerCase(Locale.ROOT);
        return isAddress(name) || LOCAL_DOMAINS.stream().anyMatch(name::endsWith) || trustedHosts.contains(name);
    }

    /**
     * Returns whether the host looks like an IP address: only digits and dots, or containing a colon. Such names cannot
     * be registered.
     */
    private static boolean isAddress(String host) {
        return host.indexOf(':') >= 0 || host.chars().allMatch(c -> c == '.' || (c >= '0' && c <= '9'));
    }

    static boolean isRebindingSuspected(RoutingContext context) {
        return context.get(REBINDING_SUSPECTED, false);
    }

    static ProblemException unknownHost() {
        return new ProblemException(
                ProblemType.CROSS_ORIGIN,
                "To prevent DNS rebinding, miners are not listed under this host name. Use the pool's IP address, or add"
                        + " this page's origin to httpOrigins");
    }
}
