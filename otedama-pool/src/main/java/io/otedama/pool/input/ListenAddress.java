package io.otedama.pool.input;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.HostPorts;
import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats the {@code HOST:PORT} addresses that the pool listens on. */
public final class ListenAddress {
    private static final String KEY = "listen";
    private static final String FORMAT_HINT = "Write HOST:PORT, for example 0.0.0.0:3333; port 0 takes a free one";

    /** Matches the parts of a URL around the address: the scheme and user before it, and a path after it. */
    private static final Pattern URL_PARTS = Pattern.compile("^.*@|^[A-Za-z][A-Za-z0-9+.-]*://|(?<=:[0-9]{1,5})/.*$");

    /** Matches the user part of a URL, which may contain a password. */
    private static final Pattern USER_INFO = Pattern.compile("^.*@");

    private static final Pattern PORT_ONLY = Pattern.compile("[*:]{0,2}([0-9]{1,5})");

    private ListenAddress() {}

    /**
     * Parses {@code HOST:PORT}.
     *
     * @throws ConfigurationException if the text has another form, or the host is unknown
     */
    public static InetSocketAddress parse(String text) {
        String bare = URL_PARTS.matcher(text).replaceAll("");
        if (!bare.equals(text)) {
            throw new ConfigurationException(
                    KEY,
                    "'" + USER_INFO.matcher(text).replaceFirst("…@") + "' is a URL",
                    bare.isEmpty() ? FORMAT_HINT : "Write " + bare);
        }
        Matcher portOnly = PORT_ONLY.matcher(text);
        if (portOnly.matches()) {
            throw new ConfigurationException(
                    KEY,
                    "'" + text + "' has no host",
                    "Write 0.0.0.0:" + portOnly.group(1) + " to accept remote connections, or 127.0.0.1:"
                            + portOnly.group(1) + " for local ones only");
        }
        int colon = text.lastIndexOf(':');
        if (colon < 1) {
            throw new ConfigurationException(KEY, "'" + text + "' is not HOST:PORT", FORMAT_HINT);
        }
        String digits = text.substring(colon + 1);
        int port = HostPorts.port(digits);
        if (port < 0) {
            throw new ConfigurationException(
                    KEY, "'" + digits + "' is not a port from 0 to " + HostPorts.MAX_PORT, FORMAT_HINT);
        }
        String host = text.substring(0, colon);
        if (HostPorts.lacksBrackets(host)) {
            throw new ConfigurationException(KEY, "'" + host + "' needs brackets", "Write IPv6 as [" + host + "]:PORT");
        }
        InetSocketAddress address = new InetSocketAddress(HostPorts.host(host), port);
        if (address.isUnresolved()) {
            throw new ConfigurationException(KEY, "host '" + host + "' is unknown", "Use an address of this host");
        }
        return address;
    }

    /** Formats an address with its host as it was written, and its own port. */
    public static String format(InetSocketAddress address) {
        return format(address, address.getPort());
    }

    /** Formats an address with its host as it was written, and the port that is actually in use. */
    public static String format(InetSocketAddress address, int port) {
        return HostPorts.text(address.getHostString(), port);
    }
}
