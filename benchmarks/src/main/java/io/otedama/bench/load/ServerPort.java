package io.otedama.bench.load;

import io.otedama.internal.Threads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.TimeUnit;

/** The port of a server that may have been started a moment ago. */
final class ServerPort {
    private static final int CONNECT_MS = 1_000;
    private static final long PAUSE_MS = 100;

    private ServerPort() {}

    /**
     * Returns when the server takes connections.
     *
     * @throws IllegalStateException when it does not in time
     */
    static void await(InetSocketAddress server, int seconds) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (true) {
            try (Socket probe = new Socket()) {
                probe.connect(server, CONNECT_MS);
                return;
            } catch (IOException e) {
                if (System.nanoTime() - deadline > 0 || !Threads.sleep(PAUSE_MS)) {
                    throw new IllegalStateException(
                            server + " takes no connections after " + seconds + " s: " + e.getMessage(), e);
                }
            }
        }
    }
}
