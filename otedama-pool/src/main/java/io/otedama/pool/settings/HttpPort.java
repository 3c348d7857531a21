package io.otedama.pool.settings;

import io.otedama.error.ConfigurationException;
import io.otedama.gateway.GatewayConfig;
import io.otedama.gateway.http.HttpLimits;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.gateway.view.PoolCard;
import io.otedama.pool.input.ListenAddress;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import io.otedama.security.TlsFiles;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the HTTP port that serves the dashboard, the API and the metrics.
 *
 * @param listen the bind address; port 0 picks a free port
 * @param explicit true if the address was set explicitly, which makes a port in use an error; otherwise a free port is
 *     used instead
 * @param access what can be read without credentials
 * @param tls the certificate for HTTPS; null for plain HTTP
 * @param origins the origins of other sites that may read the API, and the dashboard's own behind a reverse proxy
 * @param proxies the networks of reverse proxies whose {@code X-Forwarded-For} is trusted
 * @param links links to other sites, shown on the dashboard
 */
public record HttpPort(
        InetSocketAddress listen,
        boolean explicit,
        PublicAccess access,
        @Nullable TlsFiles tls,
        List<String> origins,
        List<String> proxies,
        List<PoolCard.Link> links,
        DashboardSettings dashboard) {
    public static final String DEFAULT_LISTEN = "127.0.0.1:8080";

    public static final String DEFAULT_ACCESS = "miners";

    private static final String TLS = "httpTls";
    private static final String ORIGINS = "httpOrigins";
    private static final String PROXIES = "httpProxies";
    static final String LINKS = "httpLinks";
    private static final List<String> DEPENDENT_KEYS =
            List.of("httpAccess", TLS, ORIGINS, PROXIES, LINKS, DashboardSettings.KEY);
    private static final List<String> ACCESS = List.of(DEFAULT_ACCESS, "pool", "none");

    public HttpPort {
        origins = List.copyOf(origins);
        proxies = List.copyOf(proxies);
        links = List.copyOf(links);
    }

    /** Creates the settings with the default dashboard. */
    public HttpPort(
            InetSocketAddress listen,
            boolean explicit,
            PublicAccess access,
            @Nullable TlsFiles tls,
            List<String> origins,
            List<String> proxies,
            List<PoolCard.Link> links) {
        this(listen, explicit, access, tls, origins, proxies, links, DashboardSettings.DEFAULT);
    }

    public HttpPort withListen(InetSocketAddress address) {
        return new HttpPort(address, explicit, access, tls, origins, proxies, links, dashboard);
    }

    public HttpPort onFreePort() {
        return withListen(new InetSocketAddress(listen.getAddress(), 0));
    }

    /** Returns whether the only problem is that the address is in use. */
    public static boolean isAddressInUse(ConfigurationException error) {
        return error.problems().stream().allMatch(problem -> problem.key().equals("http.listen"));
    }

    /**
     * Reads the HTTP settings. Returns null if HTTP is off, or after recording an invalid address.
     *
     * @param certificate the pool's TLS certificate, if it has one
     */
    static @Nullable HttpPort read(Section root, @Nullable TlsFiles certificate) {
        String accessName = ACCESS.get(Math.max(root.choice("httpAccess", ACCESS), 0));
        PublicAccess access = PublicAccess.valueOf(accessName.toUpperCase(Locale.ROOT));
        boolean tls = root.flag(TLS);
        if (root.isOff("http")) {
            for (String ignoredKey : DEPENDENT_KEYS) {
                if (root.has(ignoredKey) && !isOverridden(ignoredKey, root.problems())) {
                    root.addProblem(ignoredKey, "has no effect when http is off", "Leave one of them out");
                }
            }
            return null;
        }
        if (tls && !root.has("tls")) {
            root.addProblem(TLS, "needs a certificate", "Set tls with a certificate and its key");
        }
        String text = root.text("http");
        InetSocketAddress listen = "off".equalsIgnoreCase(text) // An environment variable supplies "off" as text.
                ? null
                : root.attempt("http", () -> ListenAddress.parse(text == null ? DEFAULT_LISTEN : text));
        List<String> origins = root.texts(ORIGINS).stream()
                .map(origin -> origin.endsWith("/") ? origin.substring(0, origin.length() - 1) : origin)
                .map(HttpPort::normalizeOrigin)
                .toList();
        List<String> proxies = root.texts(PROXIES);
        List<PoolCard.Link> links = readLinks(root);
        DashboardSettings dashboard = DashboardSettings.read(root);
        if (listen == null) {
            return null;
        }
        var unused = root.problems()
                .attempt(
                        PoolSettings::key,
                        () -> new GatewayConfig(listen, null, access, origins, null, HttpLimits.DEFAULT, proxies));
        return new HttpPort(listen, text != null, access, tls ? certificate : null, origins, proxies, links, dashboard);
    }

    /** Returns a key that shows that the settings ask for HTTP; empty if they turn it off or leave it to the default. */
    static Optional<String> firstKeySet(Section root) {
        return root.isOff("http") || "off".equalsIgnoreCase(root.text("http"))
                ? Optional.empty()
                : Stream.concat(Stream.of("http"), DEPENDENT_KEYS.stream())
                        .filter(root::has)
                        .findFirst();
    }

    private static List<PoolCard.Link> readLinks(Section root) {
        List<PoolCard.Link> links = new ArrayList<>();
        for (Section link : root.sections(LINKS, "url", "Set the link's name and url")) {
            link.require("name", "Set the link's label, such as Solo");
            link.require("url", "Set the URL that the link points to");
            String name = link.label("name");
            String url = link.text("url");
            if (name != null && url != null) {
                Optional.ofNullable(link.attempt("url", () -> new PoolCard.Link(name, url)))
                        .ifPresent(links::add);
            }
            link.end();
        }
        return links;
    }

    /**
     * Returns whether HTTP was switched off by an override while this key comes from the file. The user should not have
     * to edit the file in that case.
     */
    private static boolean isOverridden(String key, Problems problems) {
        return !problems.displayKey("http").equals("http")
                && problems.displayKey(key).equals(key);
    }

    /** Normalizes an origin as browsers do: lower case, and without the scheme's default port. */
    private static String normalizeOrigin(String origin) {
        return origin.toLowerCase(Locale.ROOT).replaceFirst("^(https://.*):443$|^(http://.*):80$", "$1$2");
    }
}
