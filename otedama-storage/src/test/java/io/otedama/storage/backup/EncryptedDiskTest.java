package io.otedama.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.SeededRandom;
import io.otedama.storage.journal.JournalFile;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EncryptedDiskTest {
    private static final int BLOCK = EncryptedFile.BLOCK_BYTES;
    private static final String NAME = "file";

    private final SeededRandom random = SeededRandom.forTest(getClass());
    private final byte[] key = random.bytes(KeySource.KEY_BYTES);

    @TempDir
    Path directory;

    private EncryptedDisk disk;

    @BeforeEach
    void open() throws IOException {
        disk = new EncryptedDisk(directory, () -> key);
    }

    private byte[] write(int size) throws IOException {
        byte[] plaintext = random.bytes(size);
        try (JournalFile file = disk.create(NAME)) {
            int half = random.nextInt(size + 1);
            file.write(ByteBuffer.wrap(plaintext, 0, half), 0);
            file.force();
            file.write(ByteBuffer.wrap(plaintext, half, size - half), half);
        }
        return plaintext;
    }

    private byte[] read() throws IOException {
        return disk.readAll(NAME, Long.MAX_VALUE);
    }

    private Path storedFile() {
        return directory.resolve(NAME);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, BLOCK - 1, BLOCK, BLOCK + 1, 3 * BLOCK, 1_000_000})
    void readsBackWrittenDataAfterTruncateAndAppend(int size) throws IOException {
        byte[] plaintext = write(size);
        assertThat(read()).isEqualTo(plaintext);

        int keptBytes = random.nextInt(size + 1);
        byte[] more = random.bytes(BLOCK);
        try (JournalFile file = disk.open(NAME, true)) {
            file.truncate(keptBytes);
            file.write(ByteBuffer.wrap(more), keptBytes);
        }
        assertThat(read())
                .isEqualTo(ByteBuffer.allocate(keptBytes + BLOCK)
                        .put(plaintext, 0, keptBytes)
                        .put(more)
                        .array());
    }

    @Test
    void readsArbitraryRanges() throws IOException {
        byte[] plaintext = write(5 * BLOCK);
        try (JournalFile file = disk.open(NAME, false)) {
            for (int i = 0; i < 50; i++) {
                int from = random.nextInt(plaintext.length);
                ByteBuffer part = ByteBuffer.allocate(random.nextInt(2 * BLOCK));
                int count = file.read(part, from);
                assertThat(count).isEqualTo(Math.min(part.capacity(), plaintext.length - from));
                assertThat(Arrays.copyOf(part.array(), count))
                        .isEqualTo(Arrays.copyOfRange(plaintext, from, from + count));
            }
            assertThat(file.read(ByteBuffer.allocate(1), plaintext.length)).isZero();
        }
    }

    @Test
    void ciphertextHidesPlaintextAndDiffersForEachWrite() throws IOException {
        byte[] plaintext = "the same words ".repeat(10_000).getBytes(StandardCharsets.US_ASCII);
        NioDisk plain = new NioDisk(Files.createDirectory(directory.resolve("plain")));
        Files.write(plain.path().resolve(NAME), plaintext);
        assertThat(disk.copyFrom(plain, NAME, NAME)).isEqualTo(plaintext.length);
        byte[] first = Files.readAllBytes(storedFile());
        disk.copyFrom(plain, NAME, NAME);
        byte[] second = Files.readAllBytes(storedFile());

        assertThat(new String(first, StandardCharsets.ISO_8859_1)).doesNotContain("same words");
        int magic = "OTEDENCR".length(); // Random bytes follow it, and the first few of them may be equal by chance.
        assertThat(Arrays.mismatch(first, second)).isBetween(magic, magic + Long.BYTES);
        plain.copyFrom(disk, NAME, "back");
        assertThat(plain.path().resolve("back")).hasBinaryContent(plaintext);
    }

    /** Covers a modified byte, a truncated file and reordered blocks. */
    @Test
    void rejectsTamperedFile() throws IOException {
        write(3 * BLOCK);
        byte[] good = Files.readAllBytes(storedFile());
        int onDisk = (good.length - EncryptedFile.HEADER_BYTES) / 3;
        for (int i = 0; i < 20; i++) {
            byte[] changed = good.clone();
            changed[random.nextInt(good.length)] ^= (byte) (1 << random.nextInt(8));
            assertRejected(changed);
            assertRejected(Arrays.copyOf(good, 1 + random.nextInt(good.length - 1)));
        }
        assertRejected(Arrays.copyOf(good, EncryptedFile.HEADER_BYTES + 2 * onDisk));
        byte[] moved = good.clone();
        System.arraycopy(good, EncryptedFile.HEADER_BYTES, moved, EncryptedFile.HEADER_BYTES + onDisk, onDisk);
        assertRejected(moved);
    }

    private void assertRejected(byte[] changed) throws IOException {
        Files.write(storedFile(), changed);
        assertThatThrownBy(this::read)
                .isInstanceOf(IOException.class)
                .hasMessageContaining(storedFile().toString());
    }

    @Test
    void distinguishesWrongKeyFromCorruption() throws IOException {
        write(10);
        EncryptedDisk other = new EncryptedDisk(directory, () -> new byte[KeySource.KEY_BYTES]);
        assertThat(disk.hasKeyOf(NAME)).isTrue();
        assertThat(other.hasKeyOf(NAME)).isFalse();
        assertThatThrownBy(() -> other.open(NAME, false)).hasMessageContaining("was encrypted with another key");
        assertThatThrownBy(() -> new EncryptedDisk(directory, () -> new byte[16]))
                .hasMessageContaining("32 bytes, not 16");
    }
}
