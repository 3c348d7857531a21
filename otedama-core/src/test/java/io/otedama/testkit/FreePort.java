package io.otedama.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Finds a free loopback port for a server that starts later. Nothing else may take it in the meantime, so each JVM has its own
 * range of ports, below those of outgoing connections.
 */
public final class FreePort {
    private static final int FIRST = 15_000;
    private static final int END = 32_000;
    private static final int RANGE_SIZE = 500;

    /** Keeps the first port of this JVM's range bound, which tells other JVMs that the range is taken. */
    private static final Socket CLAIM = claimRange();

    private static final AtomicInteger CALLS = new AtomicInteger();

    private FreePort() {}

    public static int find() {
        while (true) {
            int port = CLAIM.getLocalPort() + 1 + CALLS.getAndIncrement() % (RANGE_SIZE - 1);
            try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                return free.getLocalPort();
            } catch (IOException e) {
                continue; // The port is in use.
            }
        }
    }

    private static Socket claimRange() {
        try {
            for (int first = FIRST; first < END; first += RANGE_SIZE) {
                Socket claim = new Socket();
                try {
                    claim.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), first));
                    return claim;
                } catch (BindException taken) {
                    claim.close();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw new IllegalStateException("other JVMs have claimed all ports from " + FIRST + " to " + END);
    }
}
