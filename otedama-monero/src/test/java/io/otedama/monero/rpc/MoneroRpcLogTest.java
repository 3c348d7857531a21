package io.otedama.monero.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class MoneroRpcLogTest {
    @Test
    void debugLogHasNeitherTheAuthorizationNorTheCall() throws IOException {
        HttpServer daemon = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        daemon.createContext("/", exchange -> {
            byte[] body = "{\"result\":{\"tx_key\":\"private result\"}}".getBytes(UTF_8);
            boolean isLoggedIn = exchange.getRequestHeaders().containsKey("Authorization");
            if (!isLoggedIn) {
                exchange.getResponseHeaders()
                        .add("WWW-Authenticate", "Digest qop=\"auth\",realm=\"monero-rpc\",nonce=\"1\"");
            }
            exchange.sendResponseHeaders(isLoggedIn ? 200 : 401, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        daemon.start();
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        Logger library = (Logger) LoggerFactory.getLogger("org.apache.hc");
        Level before = library.getLevel();
        library.setLevel(Level.DEBUG);
        library.addAppender(log);
        URI url = URI.create(
                "http://pool:hunter2@127.0.0.1:" + daemon.getAddress().getPort());
        try (MoneroRpc rpc = new MoneroRpc("wallet", url, Duration.ofMinutes(1))) {
            assertThat(rpc.call("echo", Map.of("a", "private parameter"))
                            .path("tx_key")
                            .asText())
                    .isEqualTo("private result");
        } finally {
            library.detachAppender(log);
            library.setLevel(before);
            daemon.stop(0);
        }

        assertThat(log.list)
                .isNotEmpty()
                .map(ILoggingEvent::getFormattedMessage)
                .allSatisfy(line -> assertThat(line).doesNotContain("Authorization", "hunter2", "private "));
    }
}
