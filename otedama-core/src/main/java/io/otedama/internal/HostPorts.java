package io.otedama.internal;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.SocketAddress;

/** Parses and formats the parts of {@code HOST:PORT}, with IPv6 addresses in brackets. */
public final class HostPorts {
    public static final int MAX_PORT = 65_535;

    private HostPorts() {}

    /** Returns whether this is a valid port to connect to. */
    public static boolean isPort(long port) {
        return port >= 1 && port <= MAX_PORT;
    }

    /** Parses a port from 0 to {@value #MAX_PORT}; returns -1 for any other text. */
    public static int port(String digits) {
        int port = digits.matches("[0-9]{1,5}") ? Integer.parseInt(digits) : -1;
        return port <= MAX_PORT ? port : -1;
    }

    /** Returns the host without its brackets, if it has any. */
    public static String host(String text) {
        return isBracketed(text) ? text.substring(1, text.length() - 1) : text;
    }

    /** Returns whether this is an IPv6 address without brackets, which cannot be separated from a following port. */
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
     * Checks that a port is free by binding it briefly, as a server would.
     *
     * @throws IOException with the operating system's message if it cannot be bound
     */
    public static void requireFree(SocketAddress address) throws IOException {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(address);
        }
    }
}
