package io.otedama.pool;

import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A long-distance link to a loopback port. It delays each direction without limiting throughput, and can silently drop everything. */
final class DelayProxy implements AutoCloseable {
    static final String HOST = "127.0.0.2";
    static final long DELAY_MS = 100;

    private final ServerSocket server;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile boolean isCut;

    /** Listens on the same port of {@link #HOST}. */
    DelayProxy(int port) throws IOException {
        server = new ServerSocket(port, 50, InetAddress.getByName(HOST));
        Threads.expendable("delay-accept", this::accept).start();
    }

    private void accept() {
        while (!server.isClosed()) {
            Socket client = null;
            try {
                client = server.accept();
                sockets.add(client);
                if (!isCut) {
                    link(client, new Socket(InetAddress.getLoopbackAddress(), server.getLocalPort()));
                }
            } catch (IOException e) {
                SafeClose.close(client);
            }
        }
    }

    private void link(Socket client, Socket target) {
        sockets.add(target);
        Threads.expendable("delay-up", () -> forward(client, target)).start();
        Threads.expendable("delay-down", () -> forward(target, client)).start();
    }

    private void forward(Socket from, Socket to) {
        ScheduledExecutorService line = Executors.newSingleThreadScheduledExecutor(Threads.expendables("delay"));
        byte[] buffer = new byte[1 << 16];
        try {
            to.setTcpNoDelay(true);
            int length;
            while ((length = from.getInputStream().read(buffer)) >= 0) {
                byte[] bytes = Arrays.copyOf(buffer, length);
                deliver(line, () -> to.getOutputStream().write(bytes));
            }
        } catch (IOException e) {
            // The other side learns of it below.
        }
        deliver(line, to::close);
        line.shutdown();
    }

    private interface Delivery {
        void run() throws IOException;
    }

    private void deliver(ScheduledExecutorService line, Delivery delivery) {
        var unused = line.schedule(
                () -> {
                    if (!isCut) {
                        delivery.run();
                    }
                    return true;
                },
                DELAY_MS,
                TimeUnit.MILLISECONDS);
    }

    /** Also drops what is in flight. */
    void cut() {
        isCut = true;
    }

    void heal() {
        sockets.forEach(SafeClose::close);
        isCut = false;
    }

    @Override
    public void close() throws IOException {
        server.close();
        sockets.forEach(SafeClose::close);
    }
}
