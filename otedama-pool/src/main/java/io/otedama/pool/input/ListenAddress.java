package io.otedama.pool.input;

import io.otedama.error.ConfigurationException;
import io.otedama.internal.HostPorts;
import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats the {@code HOST:PORT} addresses that the pool listens on. */
public final class ListenAddress {
    private static final String KEY = "listen";
    private static final String FORM = "Write HOST:PORT, for example 0.0.0.0:3333; port 0 takes a free one";

    /** Matches the parts of a URL around the address: the scheme and user before it, and a path after it. */
    private static final Pattern AROUND = Pattern.compile("^.*@|^[A-Za-z][A-Za-z0-9+.-]*://|(?<=:[0-9]{1,5})/.*$");

    /** Matches the user part of a URL, which may contain a password. */
    private static final Pattern LOGIN = Pattern.compile("^.*@");

    private static final Pattern PORT_ALONE = Pattern.compile("[*:]{0,2}([0-9]{1,5})");

    private ListenAddress() {}

    /**
     * Parses {@code HOST:PORT}.
     *
     * @throws ConfigurationException if the text has another form, or the host is unknown
     */
    public static InetSocketAddress parse(String text) {
        String bare = AROUND.matcher(text).replaceAll("");
        if (!bare.equals(text)) {
            throw new ConfigurationException(
                    KEY,
                    "'" + LOGIN.matcher(text).replaceFirst("…@") + "' is a URL",
                    bare.isEmpty() ? FORM : "Write " + bare);
        }
        Matcher alone = PORT_ALONE.matcher(text);
        if (alone.matches()) {
            throw new ConfigurationException(
                    KEY,
                    "'" + text + "' has no host",
                    "Write 0.0.0.0:" + alone.group(1) + " to accept remote connections, or 127.0.0.1:" + alone.group(1)
                            + " for local ones only");
        }
        int colon = text.lastIndexOf(':');
        if (colon < 1) {
            throw new ConfigurationException(KEY, "'" + text + "' is not HOST:PORT", FORM);
        }
        String digits = text.substring(colon + 1);
        int port = HostPorts.port(digits);
        if (port < 0) {
            throw new ConfigurationException(
                    KEY, "'" + digits + "' is not a port from 0 to " + HostPorts.MAX_PORT, FORM);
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
    public static String show(InetSocketAddress written) {
        return show(written, written.getPort());
    }

    /** Formats an address with its host as it was written, and the port that is actually in use. */
    public static String show(InetSocketAddress written, int port) {
        return HostPorts.text(written.getHostString(), port);
    }
}
