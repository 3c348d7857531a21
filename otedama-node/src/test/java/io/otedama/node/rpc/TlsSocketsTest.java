package io.otedama.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.otedama.testkit.Tags;
import io.otedama.testkit.TestCertificate;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Properties;
import javax.net.ssl.SSLHandshakeException;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.core5.http.HttpResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tags.SLOW)
class TlsSocketsTest {
    private static final Duration VALIDITY = Duration.ofDays(1);

    @Test
    void daemonsCertificateMustBeTrustedAndCoverItsHost(@TempDir Path directory) throws Exception {
        TestCertificate authority = TestCertificate.of("EC", "authority", VALIDITY);
        KeyStore trusted = KeyStore.getInstance("JKS");
        trusted.load(null, null);
        trusted.setCertificateEntry("authority", authority.certificate());
        Path file = directory.resolve("trusted.jks");
        try (OutputStream out = Files.newOutputStream(file)) {
            trusted.store(out, new char[0]);
        }
        Properties before = (Properties) System.getProperties().clone();
        System.setProperty("javax.net.ssl.trustStore", file.toString());
        try {
            assertThat(statusFrom(authority.issue("EC", "127.0.0.1", VALIDITY))).isEqualTo(204);
            assertThatThrownBy(() -> statusFrom(authority.issue("EC", "127.0.0.2", VALIDITY)))
                    .isInstanceOf(SSLHandshakeException.class);
            assertThatThrownBy(() -> statusFrom(TestCertificate.of("EC", "127.0.0.1", VALIDITY)))
                    .isInstanceOf(SSLHandshakeException.class);
        } finally {
            System.setProperties(before);
        }
    }

    private static int statusFrom(TestCertificate certificate) throws Exception {
        HttpsServer server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(certificate.serverContext()));
        server.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
        server.start();
        try (CloseableHttpClient client = new HttpConnections(RpcLimits.DEFAULT, false, null).client()) {
            return client.execute(
                    new HttpGet("https://127.0.0.1:" + server.getAddress().getPort()), HttpResponse::getCode);
        } finally {
            server.stop(0);
        }
    }
}
