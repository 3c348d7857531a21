package io.otedama.bench.cases;

import io.otedama.internal.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicLong;

/** A TCP relay that forwards one connection to a server and counts the payload bytes, excluding TCP and IP headers. */
final class CountingRelay implements AutoCloseable {
    private static final int BUFFER_BYTES = 65_536;

    private final ServerSocket serverSocket;

    private final AtomicLong up = new AtomicLong();
    private final AtomicLong down = new AtomicLong();

    CountingRelay(InetSocketAddress server) throws IOException {
        this.serverSocket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Threads.of("relay", () -> accept(server)).start();
    }

    /** Returns the loopback port to connect to. */
    int port() {
        return serverSocket.getLocalPort();
    }

    /** Returns the bytes received from the client so far. */
    long up() {
        return up.get();
    }

    /** Returns the bytes received from the server so far. */
    long down() {
        return down.get();
    }

    private void accept(InetSocketAddress server) {
        try (Socket miner = serverSocket.accept();
                Socket pool = new Socket(server.getAddress(), server.getPort())) {
            miner.setTcpNoDelay(true);
            pool.setTcpNoDelay(true);
            Threads.of("relay-down", () -> copy(pool, miner, down)).start();
            copy(miner, pool, up);
        } catch (IOException e) {
            // One side has closed, so there is nothing more to count.
        }
    }

    private static void copy(Socket from, Socket to, AtomicLong count) {
        try {
            InputStream in = from.getInputStream();
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                count.addAndGet(read);
                to.getOutputStream().write(buffer, 0, read);
            }
        } catch (IOException e) {
            // The connection has closed.
        }
    }

    @Override
    public void close() throws IOException {
        serverSocket.close();
    }
}
