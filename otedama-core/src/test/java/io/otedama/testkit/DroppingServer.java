package io.otedama.testkit;

import io.otedama.internal.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/** A loopback port that counts its connections and closes each at once, like a proxy whose server is down. */
public final class DroppingServer implements AutoCloseable {
    private final ServerSocket socket;
    private final AtomicInteger connections = new AtomicInteger();

    /** @param port 0 for any free one */
    public DroppingServer(int port) throws IOException {
        socket = new ServerSocket(port, 0, InetAddress.getByName("127.0.0.1"));
        Threads.of("dropping-server", this::serve).start();
    }

    private void serve() {
        try {
            while (true) {
                var connection = socket.accept();
                connections.incrementAndGet();
                connection.close();
            }
        } catch (IOException e) {
            // The server is closed.
        }
    }

    public int port() {
        return socket.getLocalPort();
    }

    public String address() {
        return "127.0.0.1:" + port();
    }

    public int connections() {
        return connections.get();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
