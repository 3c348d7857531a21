package io.otedama.node.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class UnloggedConnectionTest {
    private static final RpcLimits LIMITS = new RpcLimits(Duration.ofSeconds(60), Duration.ofSeconds(60), 1_000);

    @Test
    void debugLogHasNeitherThePasswordNorTheCall() throws IOException {
        HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext("/", exchange -> {
            byte[] body = "{\"id\":1,\"error\":null,\"result\":\"private result\"}".getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        node.start();
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.list = new CopyOnWriteArrayList<>();
        log.start();
        Logger library = (Logger) LoggerFactory.getLogger("org.apache.hc");
        Level before = library.getLevel();
        library.setLevel(Level.DEBUG);
        library.addAppender(log);
        String url = "http://pool:hunter2@127.0.0.1:" + node.getAddress().getPort();
        try (JsonRpcClient client = new JsonRpcClient(NodeEndpoint.parse(url), LIMITS)) {
            assertThat(client.call("echo", "private parameter").asText()).isEqualTo("private result");
        } finally {
            library.detachAppender(log);
            library.setLevel(before);
            node.stop(0);
        }

        String encoded = Base64.getEncoder().encodeToString("pool:hunter2".getBytes(UTF_8));
        assertThat(log.list)
                .isNotEmpty()
                .map(ILoggingEvent::getFormattedMessage)
                .allSatisfy(line -> assertThat(line).doesNotContain(encoded, "hunter2", "private "));
    }
}
