package io.otedama.bench.cases;

import io.otedama.internal.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * The floor under a block's way through a pool: a thread reads a byte from one connection and writes it to another. What other
 * processes take from the pool, they take from it as well. One caller.
 *
 * <pre>
 *   caller --TCP--&gt; hop --TCP--&gt; end: the time
 * </pre>
 */
final class BareHop implements AutoCloseable {
    private static final int BUSY = 1;

    private final Link in = new Link();
    private final Link out = new Link();

    BareHop() throws IOException {
        Threads.of("bench-hop", () -> {
                    try {
                        while (in.far.getInputStream().read() >= 0) {
                            out.near.getOutputStream().write(BUSY);
                        }
                    } catch (IOException e) {
                        // closed
                    }
                })
                .start();
    }

    /** Both ends of a connection. */
    private static final class Link implements AutoCloseable {
        private final Socket near;
        private final Socket far;

        private Link() throws IOException {
            try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                near = new Socket(server.getInetAddress(), server.getLocalPort());
                far = server.accept();
            }
            near.setTcpNoDelay(true);
        }

        @Override
        public void close() throws IOException {
            near.close();
            far.close();
        }
    }

    /** Sends one byte through; returns how long it took, nanoseconds. */
    long measure() throws IOException {
        long begin = System.nanoTime();
        in.near.getOutputStream().write(BUSY);
        if (out.far.getInputStream().read() != BUSY) {
            throw new IOException("the hop has ended");
        }
        return System.nanoTime() - begin;
    }

    @Override
    public void close() throws IOException {
        in.close();
        out.close();
    }
}
