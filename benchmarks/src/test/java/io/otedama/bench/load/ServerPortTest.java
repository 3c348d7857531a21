package io.otedama.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ServerPortTest {
    @Test
    void waitsForServerThatStartsLate() throws Exception {
        InetSocketAddress free = freePort();
        CompletableFuture<Void> waiting = CompletableFuture.runAsync(() -> LoadRun.awaitPort(free, 60));
        assertThat(waiting).isNotDone();
        try (ServerSocket server = new ServerSocket()) {
            server.bind(free);
            waiting.get(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void reportsPortThatStaysClosed() throws IOException {
        InetSocketAddress free = freePort();
        assertThatThrownBy(() -> LoadRun.awaitPort(free, 0))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining(":" + free.getPort() + " accepts no connections");
    }

    private static InetSocketAddress freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), socket.getLocalPort());
        }
    }
}
