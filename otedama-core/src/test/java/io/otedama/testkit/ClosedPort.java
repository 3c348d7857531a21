package io.otedama.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;

/**
 * A loopback port that refuses every connection, for a test of an unreachable server. This JVM keeps it bound without
 * listening, so that no other program can be there.
 */
public final class ClosedPort {
    private static final Socket HOLDER = bind();

    private ClosedPort() {}

    private static Socket bind() {
        try {
            Socket socket = new Socket();
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            return socket;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns {@code 127.0.0.1:PORT}. */
    public static String address() {
        return "127.0.0.1:" + HOLDER.getLocalPort();
    }
}
