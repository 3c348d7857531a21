package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.security.TlsKeeper;
import io.otedama.spi.PoolClock;
import io.otedama.testkit.Tags;
import io.otedama.testkit.TestCertificate;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A daemon behind a TLS proxy with a self-signed certificate that accepts requests of at most 1 MB, as nginx does by
 * default.
 */
@Tag(Tags.SLOW)
class ProxiedNodeTest {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String TRUST_STORE = "javax.net.ssl.trustStore";
    private static final String TRUST_STORE_PASSWORD = "javax.net.ssl.trustStorePassword";
    private static final String PASSWORD = "changeit";

    @TempDir
    private Path directory;

    private final TestCertificate certificate = TestCertificate.of("EC", "node", Duration.ofHours(1));
    private final RegtestServer node =
            RegtestServer.start(RegtestChain.builder().build());
    private volatile int maxRequestBytes = 1 << 20;
    private HttpsServer proxy;

    @BeforeEach
    void start() throws IOException {
        proxy = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        try (TlsKeeper keys = TlsKeeper.open(certificate.write(directory), PoolClock.system(), "tls")) {
            proxy.setHttpsConfigurator(new HttpsConfigurator(keys.context()));
        }
        proxy.createContext("/", this::forward);
        proxy.start();
    }

    @AfterEach
    void stop() {
        System.clearProperty(TRUST_STORE);
        System.clearProperty(TRUST_STORE_PASSWORD);
        proxy.stop(0);
        node.close();
    }

    private void forward(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] request = exchange.getRequestBody().readAllBytes();
            if (request.length > maxRequestBytes) {
                exchange.sendResponseHeaders(413, -1);
                return;
            }
            HttpURLConnection daemon =
                    (HttpURLConnection) node.endpoint().toURL().openConnection();
            daemon.setDoOutput(true);
            daemon.setRequestProperty(
                    "Authorization", exchange.getRequestHeaders().getFirst("Authorization"));
            try (OutputStream out = daemon.getOutputStream()) {
                out.write(request);
            }
            int status = daemon.getResponseCode();
            try (InputStream in = status < 400 ? daemon.getInputStream() : daemon.getErrorStream()) {
                exchange.sendResponseHeaders(status, 0);
                in.transferTo(exchange.getResponseBody());
            }
        }
    }

    private CommandRun check() {
        String url = node.url()
                .replace("http:", "https:")
                .replace(":" + node.port(), ":" + proxy.getAddress().getPort());
        return CommandRun.of("check", "--node", url, "--address", ADDRESS, "--listen", "127.0.0.1:0");
    }

    private void trustProxyCertificate() throws Exception {
        Path file = directory.resolve("trust.p12");
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("node", certificate.certificate());
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
        System.setProperty(TRUST_STORE, file.toString());
        System.setProperty(TRUST_STORE_PASSWORD, PASSWORD);
    }

    @Test
    void reportsUntrustedCertificateAndRequestSizeLimitOfProxy() throws Exception {
        assertThat(check().err()).contains("certificate that this Java does not trust");

        trustProxyCertificate();
        CommandRun small = check();
        assertThat(small.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(small.err()).contains("HTTP 413", "client_max_body_size 20m");

        maxRequestBytes = 20_000_000;
        CommandRun large = check();
        assertThat(large.exitCode()).as(large.err()).isZero();
    }
}
