package io.otedama.internal;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.SocketAddress;

/** Parses and formats the parts of {@code HOST:PORT}, with IPv6 addresses in brackets. */
public final class HostPorts {
    public static final int MAX_PORT = 65_535;

    private HostPorts() {}

    /** Whether one can connect to it. */
    public static boolean isPort(long port) {
        return port >= 1 && port <= MAX_PORT;
    }

    /** From 0 to {@value #MAX_PORT}; -1 when the text is anything else. */
    public static int port(String digits) {
        int port = digits.matches("[0-9]{1,5}") ? Integer.parseInt(digits) : -1;
        return port <= MAX_PORT ? port : -1;
    }

    /** Without its brackets, if it has any. */
    public static String host(String text) {
        return isBracketed(text) ? text.substring(1, text.length() - 1) : text;
    }

    /** Whether it is an IPv6 address that cannot be told from a port behind it. */
    public static boolean lacksBrackets(String host) {
        return host.indexOf(':') >= 0 && !isBracketed(host);
    }

    public static String text(String host, int port) {
        return (host.indexOf(':') >= 0 ? '[' + host + ']' : host) + ':' + port;
    }

    private static boolean isBracketed(String host) {
        return host.startsWith("[") && host.endsWith("]");
    }

    /**
     * Takes a port for a moment, as a server does.
     *
     * @throws IOException with the system's words when it cannot be had
     */
    public static void requireFree(SocketAddress address) throws IOException {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(address);
        }
    }
}
