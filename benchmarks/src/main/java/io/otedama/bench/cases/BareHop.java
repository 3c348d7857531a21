package io.otedama.bench.cases;

import io.otedama.internal.SafeClose;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;

/**
 * The floor under a block's way through a pool: a thread reads a byte from one connection and writes it to another. What other processes
 * take from the pool, they take from it as well. One caller.
 */
final class BareHop implements AutoCloseable {
    private final CountingRelay hop;
    private final Socket near;
    private final Socket far;

    BareHop() throws IOException {
        try (ServerSocket end = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            hop = new CountingRelay((InetSocketAddress) end.getLocalSocketAddress());
            near = new Socket(end.getInetAddress(), hop.port());
            near.setTcpNoDelay(true);
            far = end.accept();
        }
    }

    /** Sends one byte through; returns how long it took, nanoseconds. */
    long measure() throws IOException {
        long begin = System.nanoTime();
        near.getOutputStream().write(1);
        if (far.getInputStream().read() != 1) {
            throw new IOException("the hop has ended");
        }
        return System.nanoTime() - begin;
    }

    @Override
    public void close() {
        List.of(near, far, hop).forEach(SafeClose::close);
    }
}
