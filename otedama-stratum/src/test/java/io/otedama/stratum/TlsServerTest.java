package io.otedama.stratum;

import io.otedama.security.TlsFiles;
import io.otedama.testkit.TestCertificate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.io.TempDir;

/** Base of tests with a TLS server and miners that trust only the certificate that they are given. */
public abstract class TlsServerTest extends V2ServerTest {
    private static final int TIMEOUT_MILLIS = 60_000;

    @TempDir
    Path directory;

    protected final TestCertificate firstCertificate = TestCertificate.of("EC", "first", Duration.ofDays(365));

    protected StratumServer startTls(TlsUse use) {
        InetSocketAddress free = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        return startTls(List.of(StratumPort.of(free).withTls(use)));
    }

    protected StratumServer startTls(List<StratumPort> ports) {
        TlsFiles files = write(firstCertificate);
        return start(
                limits -> limits,
                config -> config.ports(ports).sv2(Sv2Config.of(authority)).tls(files));
    }

    protected TlsFiles write(TestCertificate certificate) {
        try {
            return certificate.write(directory).withLookEvery(Duration.ofMillis(20));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Connects and sends only the first message of a TLS handshake. */
    protected Socket sendClientHello() throws IOException, NoSuchAlgorithmException {
        SSLEngine client = SSLContext.getDefault().createSSLEngine();
        client.setUseClientMode(true);
        ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(ByteBuffer.allocate(0), hello);
        InetSocketAddress address = java.util.Objects.requireNonNull(server).localAddress();
        Socket socket = closeAfterTest(new Socket(address.getAddress(), address.getPort()));
        socket.getOutputStream().write(hello.array(), 0, hello.position());
        return socket;
    }

    /** Connects and completes a TLS handshake, trusting only the expected certificate. */
    protected SSLSocket handshake(X509Certificate expected, String... protocols) throws IOException {
        InetSocketAddress address = java.util.Objects.requireNonNull(server).localAddress();
        SSLSocket socket = (SSLSocket) TestCertificate.clientContext(expected)
                .getSocketFactory()
                .createSocket(address.getAddress(), address.getPort());
        closeAfterTest(socket);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        if (protocols.length > 0) {
            socket.setEnabledProtocols(protocols);
        }
        socket.startHandshake();
        return socket;
    }
}
