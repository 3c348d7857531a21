package io.otedama.gateway;

import io.otedama.error.ConfigurationException;
import io.otedama.gateway.http.Addresses;
import io.otedama.gateway.http.HttpLimits;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.internal.Calls;
import io.otedama.internal.ConfigChecks;
import io.otedama.security.AddressRange;
import io.otedama.security.TlsFiles;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Settings of a {@link Gateway}; made by its builder, checked together. Immutable.
 *
 * @param listen port 0 takes a free one
 * @param dataDirectory for keys and revoked tokens; null: they end with the process
 * @param access what is public
 * @param origins of other pages that may read, {@code https://stats.example.org}
 * @param tls certificate and key for HTTPS, read when the gateway opens and whenever they change; null: HTTP
 * @param proxies networks of reverse proxies: a request from there is of the address that they forward, {@code 10.0.0.0/24}
 */
public record GatewayConfig(
        InetSocketAddress listen,
        @Nullable Path dataDirectory,
        PublicAccess access,
        List<String> origins,
        @Nullable TlsFiles tls,
        HttpLimits limits,
        List<String> proxies) {
    /** Where a gateway listens unless said otherwise. */
    public static final InetSocketAddress DEFAULT_LISTEN = new InetSocketAddress("127.0.0.1", 8080);

    /** Most origins. */
    public static final int MAX_ORIGINS = 32;

    /**
     * @throws ConfigurationException with everything that is wrong
     */
    public GatewayConfig {
        origins = List.copyOf(origins);
        proxies = List.copyOf(proxies);
        ConfigChecks checks = new ConfigChecks("http.");
        checks.addAll(limits.problems());
        checks.require(
                !listen.isUnresolved(),
                "listen",
                "the host of " + listen + " is not known",
                "Give an address of this machine");
        boolean hasPlace = dataDirectory == null || Files.isDirectory(dataDirectory);
        checks.require(hasPlace, "data", dataDirectory + " is no directory", "Make it, for its owner only");
        checks.require(
                origins.size() <= MAX_ORIGINS, "origins", "there are " + origins.size(), "Use at most " + MAX_ORIGINS);
        for (String origin : origins) {
            checks.require(
                    isOrigin(origin),
                    "origins",
                    "'" + origin + "' is no origin",
                    "Write https://host or https://host:port");
        }
        for (String network : proxies) {
            try {
                AddressRange.parse(network);
            } catch (IllegalArgumentException e) {
                checks.add("proxies", String.valueOf(e.getMessage()), "Write 10.0.0.0/8 or ::1/128");
            }
        }
        checks.throwIfAny();
    }

    /** Behind no reverse proxy. */
    public GatewayConfig(
            InetSocketAddress listen,
            @Nullable Path dataDirectory,
            PublicAccess access,
            List<String> origins,
            @Nullable TlsFiles tls,
            HttpLimits limits) {
        this(listen, dataDirectory, access, origins, tls, limits, List.of());
    }

    Addresses addresses() {
        return new Addresses(proxies.stream().map(AddressRange::parse).toList());
    }

    private static boolean isOrigin(String origin) {
        URI uri = Calls.parsed(() -> URI.create(origin)).orElse(null);
        return uri != null
                && uri.getHost() != null
                && (uri.getPath() == null || uri.getPath().isEmpty())
                && uri.getRawQuery() == null
                && uri.getUserInfo() == null
                && ("https".equals(uri.getScheme()) || "http".equals(uri.getScheme()));
    }
}
