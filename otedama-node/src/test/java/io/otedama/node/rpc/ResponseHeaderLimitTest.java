package io.otedama.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.MessageConstraintException;
import org.junit.jupiter.api.Test;

/** A broken daemon or proxy cannot fill the heap with response headers. */
class ResponseHeaderLimitTest {
    private static final RpcLimits LIMITS = new RpcLimits(Duration.ofSeconds(60), Duration.ofSeconds(60), 1_000);

    private static int statusWithHeaders(int count, int length) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            for (int i = 0; i < count; i++) {
                exchange.getResponseHeaders().add("X-Filler-" + i, "x".repeat(length));
            }
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
        try (CloseableHttpClient client = new HttpConnections(LIMITS, false, null).client()) {
            String url = "http://127.0.0.1:" + server.getAddress().getPort();
            return client.execute(new HttpGet(url), HttpResponse::getCode);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void headersWithinTheLimitsAreRead() throws IOException {
        assertThat(statusWithHeaders(90, 8_000)).isEqualTo(204);
    }

    @Test
    void tooManyHeadersAreRejected() {
        assertThatThrownBy(() -> statusWithHeaders(101, 1)).isInstanceOf(MessageConstraintException.class);
    }

    @Test
    void anOverlongHeaderIsRejected() {
        assertThatThrownBy(() -> statusWithHeaders(1, 9_000)).isInstanceOf(MessageConstraintException.class);
    }
}
