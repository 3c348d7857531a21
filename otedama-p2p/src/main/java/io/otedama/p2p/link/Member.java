package io.otedama.p2p.link;

import io.otedama.internal.Calls;
import io.otedama.internal.HostPorts;
import java.net.InetSocketAddress;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A configured peer pool: its key and, optionally, its address.
 *
 * @param host where it listens; null if it is discovered through the DHT or connects to this pool
 */
public record Member(PeerKey key, @Nullable String host, int port) {
    /** The default federation port. */
    public static final int DEFAULT_PORT = 3340;

    private static final Pattern HOST = Pattern.compile("[^\\s/@\"']+");

    /**
     * Parses {@code KEY@HOST:PORT}, {@code KEY@HOST} or {@code KEY}. An IPv6 address must be in brackets.
     *
     * @throws IllegalArgumentException if the text has none of these forms; the message gives the remedy
     */
    public static Member parse(String text) {
        String trimmed = text.trim();
        if (trimmed.contains(",")) {
            throw new IllegalArgumentException("write a list with one string per pool: [KEY@HOST:PORT, KEY@HOST]");
        }
        int at = trimmed.indexOf('@');
        if (at < 0) {
            return new Member(new PeerKey(trimmed), null, 0);
        }
        PeerKey key = new PeerKey(trimmed.substring(0, at));
        String address = trimmed.substring(at + 1).trim();
        int colon = address.endsWith("]") ? -1 : address.lastIndexOf(':');
        String host = colon < 0 ? address : address.substring(0, colon);
        if (HostPorts.lacksBrackets(host) && !host.contains("/")) {
            throw new IllegalArgumentException("write an IPv6 address in brackets: KEY@[" + address + "]");
        }
        host = HostPorts.host(host);
        int port = colon < 0
                ? DEFAULT_PORT
                : Calls.parsed(() -> Integer.valueOf(address.substring(colon + 1)))
                        .orElse(-1);
        if (!HOST.matcher(host).matches() || !HostPorts.isPort(port)) {
            throw new IllegalArgumentException("a peer pool is written as KEY@HOST:PORT, for example KEY@pool.example:"
                    + DEFAULT_PORT + ", or as KEY alone");
        }
        return new Member(key, host, port);
    }

    /** Resolves the host name, which may block. */
    InetSocketAddress resolve() {
        return new InetSocketAddress(host, port);
    }
}
