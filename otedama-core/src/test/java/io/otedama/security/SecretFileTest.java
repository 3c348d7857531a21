package io.otedama.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.PoolException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class SecretFileTest {
    private static final int MAX_BYTES = 5_000;

    @TempDir
    Path directory;

    private static byte[] secret(int bytes) {
        byte[] secret = new byte[bytes];
        Arrays.fill(secret, (byte) 7);
        return secret;
    }

    @Test
    void readsFileAtSizeLimitAndRejectsLargerOne() throws Exception {
        Path longest = directory.resolve("longest");
        SecretFile.create(longest, secret(MAX_BYTES));
        assertThat(SecretFile.read(longest, "key", MAX_BYTES)).isEqualTo(secret(MAX_BYTES));
        Path longer = directory.resolve("longer");
        SecretFile.create(longer, secret(MAX_BYTES + 1));
        assertThatThrownBy(() -> SecretFile.read(longer, "key", MAX_BYTES))
                .isInstanceOf(PoolException.class)
                .hasMessageContaining("more than 5000 bytes");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void readsPipeOfUnknownSizeToEnd() throws Exception {
        Path pipe = directory.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", "-m", "600", pipe.toString())
                        .start()
                        .waitFor())
                .isZero();
        CompletableFuture<byte[]> read = CompletableFuture.supplyAsync(() -> {
            try {
                return SecretFile.read(pipe, "key", MAX_BYTES);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        try (OutputStream writer = new FileOutputStream(pipe.toFile())) {
            writer.write(secret(3_000));
        }
        assertThat(read.get(1, TimeUnit.MINUTES)).isEqualTo(secret(3_000));
    }

    /** A zip file system has no POSIX permissions, like Windows. */
    @Test
    void readsSecretOnFileSystemWithoutPosixPermissions(@TempDir Path tempDir) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(tempDir.resolve("other.zip"), Map.of("create", "true"))) {
            Path file = Files.writeString(zip.getPath("key"), "secret");
            assertThat(SecretFile.read(file, "key file", 6)).asString().isEqualTo("secret");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void exposedSecretIsRejectedOnlyWhereChmodCanProtectIt() throws IOException {
        Path file = Files.writeString(directory.resolve("key"), "secret");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxrwxrwx"));

        assertThatThrownBy(() -> SecretFile.read(file, "key", 6)).hasMessageContaining("chmod 600");
        assertThat(directory.toFile().list()).as("after probing the disk").containsExactly("key");
        assertThatCode(() -> SecretFile.requireOwnerOnly(file, "key", directory.toRealPath()::equals))
                .doesNotThrowAnyException();
    }

    /** A zip file system has no hard links, like exFAT. */
    @Test
    void createsSecretWithoutHardLinksAndNeverReplacesIt() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(directory.resolve("disk.zip"), Map.of("create", "true"))) {
            Path file = zip.getPath("/key");
            SecretFile.publish(Files.writeString(zip.getPath("/first"), "first"), file);

            assertThatThrownBy(() -> SecretFile.publish(Files.writeString(zip.getPath("/second"), "second"), file))
                    .isInstanceOf(FileAlreadyExistsException.class);
            assertThat(Files.readString(file)).isEqualTo("first");
        }
    }
}
