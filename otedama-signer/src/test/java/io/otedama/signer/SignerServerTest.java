package io.otedama.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.internal.SafeClose;
import io.otedama.testkit.Tags;
import io.otedama.testkit.TestCertificate;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Tags.SLOW)
class SignerServerTest {
    private static final InetSocketAddress FREE_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final String REQUEST = "{\"id\":1,\"method\":\"getsignerinfo\",\"params\":[]}";

    private final TestCertificate certificate = TestCertificate.of("EC", "signer", Duration.ofDays(1));
    private final List<AutoCloseable> resources = new ArrayList<>();

    private GuardedWallet wallet;
    private SSLContext tls;
    private Signer signer;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        tls = certificate.serverContext();
        wallet = new GuardedWallet(directory.resolve("data")).init();
        signer = startSigner();
        resources.addAll(List.of(signer, wallet));
    }

    @AfterEach
    void stop() {
        resources.forEach(SafeClose::close);
    }

    @Test
    void clientWithoutTheKeyGetsNoResponse() {
        assertThatThrownBy(() -> post(connect(certificate.clientContext()), "/", REQUEST.length(), REQUEST))
                .isInstanceOf(IOException.class);
    }

    @Test
    void servesOnePathUpToTheSizeLimit() throws IOException {
        String largest = REQUEST + " ".repeat(RpcRequest.MAX_BYTES - REQUEST.length());

        assertThat(post(connect(tls), "/", largest.length(), largest)).isEqualTo(200);
        assertThat(post(connect(tls), "/", largest.length() + 1, "")).isEqualTo(413);
        assertThat(post(connect(tls), "/wallet/cold", REQUEST.length(), REQUEST))
                .isEqualTo(404);
    }

    @Test
    void idleStrangersDoNotLockThePoolOut() throws IOException {
        for (int i = 0; i < SignerServer.MAX_CONNECTIONS; i++) {
            resources.add(
                    new Socket(signer.address().getAddress(), signer.address().getPort()));
        }

        assertThat(post(connect(tls), "/", REQUEST.length(), REQUEST)).isEqualTo(200);
    }

    @Test
    void secondSignerOnTheSameDataIsRejected() {
        assertThatThrownBy(this::startSigner).hasMessageContaining("a signer is running");
        assertThat(wallet.notices).extracting(SignerNotice::kind).containsExactly(SignerNotice.Kind.STARTED);
    }

    private Signer startSigner() {
        return Signer.start(wallet.config, FREE_PORT, tls, wallet.clock, wallet.notices::add);
    }

    private Socket connect(SSLContext context) throws IOException {
        Socket socket = context.getSocketFactory()
                .createSocket(signer.address().getAddress(), signer.address().getPort());
        resources.add(socket);
        return socket;
    }

    /** Returns the HTTP status. */
    private static int post(Socket socket, String path, int length, String body) throws IOException {
        String head = "POST " + path + " HTTP/1.1\r\nHost: signer\r\nContent-Length: " + length + "\r\n\r\n";
        socket.getOutputStream().write((head + body).getBytes(StandardCharsets.US_ASCII));
        byte[] status = new byte["HTTP/1.1 200".length()];
        new DataInputStream(socket.getInputStream()).readFully(status);
        return Integer.parseInt(new String(status, status.length - 3, 3, StandardCharsets.US_ASCII));
    }
}
