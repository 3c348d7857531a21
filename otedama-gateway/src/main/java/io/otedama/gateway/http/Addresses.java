package io.otedama.gateway.http;

import io.otedama.internal.Log;
import io.otedama.security.AddressRange;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Determines a request's client IP address: the peer's, or the forwarded one if the peer is a trusted reverse proxy. {@code
 * X-Forwarded-For} from any other peer is ignored. Thread-safe.
 */
public final class Addresses {
    private static final String FORWARDED = "X-Forwarded-For";

    /** Matches one entry. Some proxies add a port, as in {@code 192.0.2.1:443} or {@code [2001:db8::1]:443}. */
    private static final Pattern ENTRY = Pattern.compile("^(?:\\[([^\\]]+)](?::\\d+)?|([0-9.]+):\\d+|([^\\[\\]]+))$");

    /** The headers by which reverse proxies name their client. */
    private static final List<String> PROXY_HEADERS = List.of(FORWARDED, "Forwarded", "X-Real-IP");

    private static final Log LOG = Log.of(Addresses.class);

    private final List<AddressRange> proxies;
    private final AtomicBoolean warned = new AtomicBoolean();

    /**
     * @param proxies the networks of trusted reverse proxies
     */
    public Addresses(List<AddressRange> proxies) {
        this.proxies = List.copyOf(proxies);
    }

    /** Returns the address of the client that sent the request. */
    public InetAddress of(HttpServerRequest request) {
        InetAddress address = of(request.remoteAddress());
        List<String> entries = isProxy(address) ? entries(request) : List.of();
        for (String entry : entries) {
            InetAddress forwardedFor = parse(entry);
            if (forwardedFor == null) {
                return address;
            }
            address = forwardedFor;
            if (!isProxy(address)) {
                return address;
            }
        }
        return address;
    }

    /**
     * Returns whether an untrusted reverse proxy has forwarded this request. Logs the first such proxy that is on
     * loopback or a private network.
     */
    boolean isFromUnlistedProxy(HttpServerRequest request) {
        if (PROXY_HEADERS.stream().noneMatch(request.headers()::contains)) {
            return false;
        }
        InetAddress peer = of(request.remoteAddress());
        if (isProxy(peer)) {
            return false;
        }
        // Anybody can send these headers, and the operator must not be advised to trust a stranger.
        if ((peer.isLoopbackAddress() || peer.isSiteLocalAddress()) && warned.compareAndSet(false, true)) {
            LOG.warn(
                    "HTTP requests are being forwarded by {}, so all of its clients share one rate limit. If it is"
                            + " your reverse proxy, add it to httpProxies",
                    peer.getHostAddress());
        }
        return true;
    }

    /** Returns the {@code X-Forwarded-For} entries, newest first. Each proxy appends the address of its own peer. */
    private static List<String> entries(HttpServerRequest request) {
        List<String> entries = new ArrayList<>();
        for (String line : request.headers().getAll(FORWARDED)) {
            entries.addAll(List.of(line.split(",", -1)));
        }
        Collections.reverse(entries);
        return entries;
    }

    private static @Nullable InetAddress parse(String entry) {
        Matcher matcher = ENTRY.matcher(entry.strip());
        if (!matcher.matches() || entry.indexOf('/') >= 0) {
            return null;
        }
        try {
            String host = matcher.replaceFirst("$1$2$3"); // Exactly one of the groups has matched.
            return InetAddress.getByAddress(AddressRange.parse(host).firstAddress());
        } catch (IllegalArgumentException | UnknownHostException e) {
            return null;
        }
    }

    /** Returns whether the address is a trusted reverse proxy. */
    public boolean isProxy(InetAddress address) {
        return proxies.stream().anyMatch(network -> network.contains(address));
    }

    /** Returns the peer's IP address, or loopback if it has none, as with a Unix socket. */
    public static InetAddress of(@Nullable SocketAddress peer) {
        try {
            // The address is numeric, so there is no DNS lookup.
            return InetAddress.getByName(peer == null ? null : peer.hostAddress());
        } catch (UnknownHostException e) {
            return InetAddress.getLoopbackAddress();
        }
    }
}
