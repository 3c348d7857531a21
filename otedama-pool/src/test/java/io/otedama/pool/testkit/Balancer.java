package io.otedama.pool.testkit;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A TCP load balancer that forwards each new connection to a live local server. Connections to a server that has died
 * are closed.
 */
public final class Balancer implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CopyOnWriteArrayList<Integer> ports = new CopyOnWriteArrayList<>();
    private final Map<Integer, Set<Socket>> connections = new ConcurrentHashMap<>();

    public Balancer() throws IOException {
        threads.execute(this::accept);
    }

    public int port() {
        return listener.getLocalPort();
    }

    public void add(int port) {
        ports.add(port);
    }

    /** Removes a server and closes its connections, as if its host had failed. */
    public void remove(int port) {
        ports.remove((Integer) port);
        connections.getOrDefault(port, Set.of()).forEach(Balancer::closeSocket);
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Socket client = listener.accept();
                threads.execute(() -> connect(client));
            } catch (IOException e) {
                return; // The balancer was closed.
            }
        }
    }

    private void connect(Socket client) {
        for (int port : ports) {
            try {
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
                Set<Socket> open = connections.computeIfAbsent(port, p -> ConcurrentHashMap.newKeySet());
                open.add(client);
                open.add(server);
                threads.execute(() -> forward(server, client));
                forward(client, server);
                return;
            } catch (IOException e) {
                ports.remove((Integer) port); // The next server may be up.
            }
        }
        closeSocket(client);
    }

    private static void forward(Socket from, Socket to) {
        try (InputStream in = from.getInputStream()) {
            in.transferTo(to.getOutputStream());
        } catch (IOException e) {
            closeSocket(from);
        } finally {
            closeSocket(to);
        }
    }

    private static void closeSocket(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        connections.values().forEach(open -> open.forEach(Balancer::closeSocket));
        threads.shutdownNow();
    }
}
