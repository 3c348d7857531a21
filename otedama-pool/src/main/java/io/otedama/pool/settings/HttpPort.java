package io.otedama.pool.settings;

import io.otedama.error.ConfigurationException;
import io.otedama.gateway.http.PublicAccess;
import io.otedama.gateway.view.PoolCard;
import io.otedama.security.TlsFiles;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where people and their tools find the pool.
 *
 * @param listen port 0 takes a free one
 * @param chosen true when somebody asked for this address: then a busy port is a mistake; else a free one takes its place
 * @param access what everybody may read
 * @param tls certificate for HTTPS; null: HTTP
 * @param origins of other pages that may read, and of this one behind a proxy
 * @param proxies networks of reverse proxies, whose word on addresses counts
 * @param links to which the page leads
 */
public record HttpPort(
        InetSocketAddress listen,
        boolean chosen,
        PublicAccess access,
        @Nullable TlsFiles tls,
        List<String> origins,
        List<String> proxies,
        List<PoolCard.Link> links) {
    public static final String DEFAULT_LISTEN = "127.0.0.1:8080";

    public static final String DEFAULT_ACCESS = "miners";

    public HttpPort {
        origins = List.copyOf(origins);
        proxies = List.copyOf(proxies);
        links = List.copyOf(links);
    }

    public HttpPort onFreePort() {
        return new HttpPort(
                new InetSocketAddress(listen.getAddress(), 0), chosen, access, tls, origins, proxies, links);
    }

    /** True when the address is the trouble, and nothing else. */
    public static boolean isBusy(ConfigurationException refusal) {
        return refusal.problems().stream().allMatch(problem -> problem.key().equals("http.listen"));
    }
}
