package io.otedama.pool.signer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.PoolException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WalletKeyTest {
    @TempDir
    Path directory;

    @Test
    void onlyHoldersOfOneKeyCompleteAHandshake() throws Exception {
        Path file = directory.resolve("wallet.key");
        WalletKey key = WalletKey.create(file);
        String asWindowsSavesIt = "\ufeff" + Files.readString(file).strip().toUpperCase(Locale.ROOT) + " \r\n";
        Files.writeString(file, asWindowsSavesIt, StandardCharsets.UTF_16LE);

        assertThat(handshake(key, WalletKey.read(file))).isEqualTo("TLSv1.3");
        assertThatThrownBy(() -> handshake(key, WalletKey.create(directory.resolve("other.key"))))
                .isInstanceOf(SSLHandshakeException.class);
    }

    private static String handshake(WalletKey serverKey, WalletKey clientKey) throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (SSLServerSocket server = (SSLServerSocket)
                        serverKey.tls().getServerSocketFactory().createServerSocket(0, 1, loopback);
                SSLSocket client =
                        (SSLSocket) clientKey.tls().getSocketFactory().createSocket(loopback, server.getLocalPort());
                SSLSocket accepted = (SSLSocket) server.accept()) {
            accepted.setNeedClientAuth(true);
            CompletableFuture<String> protocol =
                    CompletableFuture.supplyAsync(() -> accepted.getSession().getProtocol());
            client.startHandshake();
            return protocol.get();
        }
    }

    @Test
    void aKeyIsNeverOverwrittenOrShownInAnError() throws IOException {
        Path file = directory.resolve("wallet.key");
        WalletKey.create(file);
        String secret = Files.readString(file).strip();

        assertThatThrownBy(() -> WalletKey.create(file)).isInstanceOf(PoolException.class);
        assertThat(file).hasContent(secret);
        assertThatThrownBy(() -> WalletKey.read(directory.resolve(secret)))
                .hasMessageContaining("does not exist")
                .hasMessageNotContaining(secret);
        Files.writeString(file, secret.substring(1));
        assertThatThrownBy(() -> WalletKey.read(file))
                .hasMessageContaining("is not a wallet key")
                .hasMessageNotContaining(secret.substring(1));
    }

    @Test
    void rejectsAKeyThatOthersCanRead() throws IOException {
        Path file = directory.resolve("wallet.key");
        WalletKey.create(file);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));

        assertThatThrownBy(() -> WalletKey.read(file)).hasMessageContaining("chmod 600");
    }
}
