package io.otedama.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.gateway.view.PoolSource;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.testkit.OwnThreads;
import io.otedama.testkit.Tags;
import io.otedama.testkit.TestCertificate;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway whose server starts with its first client. */
class OnDemandIT {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress("127.0.0.1", 0);

    private final PoolSource pool = PoolSource.of(RigPool.shared().pool);
    private final OwnThreads threads = new OwnThreads();

    @Test
    @Tag(Tags.SLOW)
    void everyClientThatConnectsWhileTheServerLoadsIsServed() throws IOException {
        CompletableFuture<Void> connected = new CompletableFuture<>();
        try (Gateway gateway = start(whileLoading(connected::join))) {
            List<Socket> clients = new ArrayList<>();
            try {
                while (clients.size() < 20) {
                    clients.add(connect(gateway));
                }
            } finally {
                connected.complete(null);
            }

            for (Socket client : clients) {
                assertServed(client);
            }
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void theFirstClientCanUseTls(@TempDir Path directory) throws IOException {
        TestCertificate certificate = TestCertificate.of("EC", "gateway", Duration.ofDays(90));
        try (Gateway gateway = start(builder(pool).tls(certificate.write(directory)))) {
            assertServed(certificate
                    .clientContext()
                    .getSocketFactory()
                    .createSocket(ANY_PORT.getAddress(), gateway.localAddress().getPort()));
        }
    }

    @Test
    void closingWhileTheServerLoadsFreesThePortAndTheThreads() throws IOException {
        CompletableFuture<Void> loading = new CompletableFuture<>();
        InetSocketAddress address;
        try (Gateway gateway = start(whileLoading(() -> loading.complete(null)))) {
            address = gateway.localAddress();
            connect(gateway).close();
            loading.join();
        }

        assertReleased(address);
    }

    @Test
    void aServerThatFailsToLoadShowsInHealthAndFreesThePortAndTheThreads() throws IOException {
        try (Gateway gateway = start(whileLoading(() -> {
            throw new NoClassDefFoundError("a class of the routes");
        }))) {
            InetSocketAddress address = gateway.localAddress();
            assertThat(gateway.health().status()).isEqualTo(Status.UP);
            connect(gateway).close();

            assertReleased(address);
            assertThat(gateway.health().status()).isEqualTo(Status.DOWN);
            assertThat(gateway.health().code()).isEqualTo("GATEWAY_NOT_LISTENING");
        }
    }

    /** A successor takes the port over, as when a follower becomes the leader. */
    private void assertReleased(InetSocketAddress address) throws IOException {
        await().untilAsserted(() -> assertThat(threads.all()).noneMatch(name -> name.matches("(vert|otedama-http).*")));
        try (Gateway successor = start(builder(pool).listen(address))) {
            assertServed(connect(successor));
        }
    }

    /** The action runs while the routes are created, which asks where the pool is. */
    private GatewayBuilder whileLoading(Runnable action) {
        return builder((PoolSource) Proxy.newProxyInstance(
                PoolSource.class.getClassLoader(), new Class<?>[] {PoolSource.class}, (proxy, method, arguments) -> {
                    if (Thread.currentThread().getName().startsWith("otedama-http-accept")
                            && method.getName().equals("elsewhere")) {
                        action.run();
                    }
                    return method.invoke(pool, arguments);
                }));
    }

    private static GatewayBuilder builder(PoolSource source) {
        return Gateway.builder().pool(source).listen(ANY_PORT);
    }

    private Gateway start(GatewayBuilder builder) {
        Gateway gateway = builder.build();
        threads.run(gateway::startOnDemand);
        return gateway;
    }

    private static Socket connect(Gateway gateway) throws IOException {
        return new Socket(ANY_PORT.getAddress(), gateway.localAddress().getPort());
    }

    private static void assertServed(Socket client) throws IOException {
        try (client) {
            String request = "GET /health/live HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n";
            client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            assertThat(client.getInputStream()).asString(StandardCharsets.UTF_8).startsWith("HTTP/1.1 200");
        }
    }
}
