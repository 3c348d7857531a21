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
    /** The port of a federation unless said otherwise. */
    public static final int DEFAULT_PORT = 3340;

    private static final Pattern HOST = Pattern.compile("[^\\s/@\"']+");

    /**
     * Reads {@code KEY@HOST:PORT}, {@code KEY@HOST} or {@code KEY}; an IPv6 address stands in brackets.
     *
     * @throws IllegalArgumentException when it is none of them, with the remedy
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

    /** Looks the name up, which may take a while. */
    InetSocketAddress address() {
        return new InetSocketAddress(host, port);
    }
}
