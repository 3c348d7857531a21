package io.otedama.monero.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.otedama.testkit.JvmProxy;
import io.otedama.testkit.Tags;
import io.otedama.testkit.TestCertificate;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an application sets for its own connections must not apply to those of a wallet. */
class MoneroRpcIsolationTest {
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress("127.0.0.1", 0);

    @Test
    void ignoresTheProxyOfTheJvm() throws IOException {
        HttpServer wallet = HttpServer.create(ANY_PORT, 0);
        URI url = start("http", wallet);
        try (JvmProxy proxy = JvmProxy.install()) {
            assertThat(heightAt(url)).isEqualTo(7);
            assertThat(proxy.wasAskedFor(url)).isFalse();
        } finally {
            wallet.stop(0);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void ignoresTheDefaultTlsContextOfTheJvm() throws Exception {
        TestCertificate certificate = TestCertificate.of("EC", "127.0.0.1", Duration.ofDays(1));
        HttpsServer wallet = HttpsServer.create(ANY_PORT, 0);
        wallet.setHttpsConfigurator(new HttpsConfigurator(certificate.serverContext()));
        URI url = start("https", wallet);
        SSLContext before = SSLContext.getDefault();
        SSLContext.setDefault(certificate.clientContext());
        try {
            assertThatThrownBy(() -> heightAt(url)).hasStackTraceContaining("PKIX");
        } finally {
            SSLContext.setDefault(before);
            wallet.stop(0);
        }
    }

    private static URI start(String scheme, HttpServer wallet) {
        wallet.createContext("/", exchange -> {
            byte[] body = "{\"result\":{\"height\":7}}".getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        wallet.start();
        return URI.create(scheme + "://127.0.0.1:" + wallet.getAddress().getPort());
    }

    private static int heightAt(URI url) {
        try (MoneroRpc rpc = new MoneroRpc("wallet", url, Duration.ofMinutes(1))) {
            return rpc.call("get_height", Map.of()).path("height").asInt();
        }
    }
}
