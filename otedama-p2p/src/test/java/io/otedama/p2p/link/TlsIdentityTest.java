package io.otedama.p2p.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.ConfigurationException;
import io.otedama.p2p.Federation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsIdentityTest {
    @TempDir
    Path data;

    @Test
    void keyFileIsCreatedOwnerOnlyAndRejectedIfOthersCanReadIt() throws IOException {
        Path file = data.resolve("new").resolve("federation.key");
        PeerKey created = TlsIdentity.of(file).key();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        try (Stream<Path> files = Files.list(data.resolve("new"))) {
            assertThat(files).containsExactly(file);
        }
        assertThat(TlsIdentity.of(file).key()).isEqualTo(created);

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThatThrownBy(() -> TlsIdentity.of(file))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("chmod 600 " + file);
        assertThatThrownBy(() -> Federation.builder().keyFile(file).build())
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("chmod 600 " + file);
    }
}
