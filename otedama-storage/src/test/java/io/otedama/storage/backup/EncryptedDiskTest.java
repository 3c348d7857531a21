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
        byte[] text = random.bytes(size);
        try (JournalFile file = disk.create(NAME)) {
            int half = random.nextInt(size + 1);
            file.write(ByteBuffer.wrap(text, 0, half), 0);
            file.force();
            file.write(ByteBuffer.wrap(text, half, size - half), half);
        }
        return text;
    }

    private byte[] read() throws IOException {
        return disk.readAll(NAME, Long.MAX_VALUE);
    }

    private Path stored() {
        return directory.resolve(NAME);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, BLOCK - 1, BLOCK, BLOCK + 1, 3 * BLOCK, 1_000_000})
    void whatWasWrittenIsRead(int size) throws IOException {
        byte[] text = write(size);
        assertThat(read()).isEqualTo(text);

        int kept = random.nextInt(size + 1);
        byte[] more = random.bytes(BLOCK);
        try (JournalFile file = disk.open(NAME, true)) {
            file.truncate(kept);
            file.write(ByteBuffer.wrap(more), kept);
        }
        assertThat(read())
                .isEqualTo(ByteBuffer.allocate(kept + BLOCK)
                        .put(text, 0, kept)
                        .put(more)
                        .array());
    }

    @Test
    void anyPartIsRead() throws IOException {
        byte[] text = write(5 * BLOCK);
        try (JournalFile file = disk.open(NAME, false)) {
            for (int i = 0; i < 50; i++) {
                int from = random.nextInt(text.length);
                ByteBuffer part = ByteBuffer.allocate(random.nextInt(2 * BLOCK));
                int count = file.read(part, from);
                assertThat(count).isEqualTo(Math.min(part.capacity(), text.length - from));
                assertThat(Arrays.copyOf(part.array(), count)).isEqualTo(Arrays.copyOfRange(text, from, from + count));
            }
            assertThat(file.read(ByteBuffer.allocate(1), text.length)).isZero();
        }
    }

    @Test
    void nothingOfItLiesOnTheDiskAndNeverTheSame() throws IOException {
        byte[] text = "the same words ".repeat(10_000).getBytes(StandardCharsets.US_ASCII);
        NioDisk plain = new NioDisk(Files.createDirectory(directory.resolve("plain")));
        Files.write(plain.path().resolve(NAME), text);
        assertThat(disk.copyFrom(plain, NAME, NAME)).isEqualTo(text.length);
        byte[] first = Files.readAllBytes(stored());
        disk.copyFrom(plain, NAME, NAME);
        byte[] second = Files.readAllBytes(stored());

        assertThat(new String(first, StandardCharsets.ISO_8859_1)).doesNotContain("same");
        assertThat(Arrays.mismatch(first, second)).isEqualTo("OTEDENCR".length());
        plain.copyFrom(disk, NAME, "back");
        assertThat(plain.path().resolve("back")).hasBinaryContent(text);
    }

    /** Covers a modified byte, a truncated file and reordered blocks. */
    @Test
    void whatSomebodyHasChangedIsRefused() throws IOException {
        write(3 * BLOCK);
        byte[] good = Files.readAllBytes(stored());
        int onDisk = (good.length - EncryptedFile.HEADER_BYTES) / 3;
        for (int i = 0; i < 20; i++) {
            byte[] changed = good.clone();
            changed[random.nextInt(good.length)] ^= (byte) (1 << random.nextInt(8));
            assertRefused(changed);
            assertRefused(Arrays.copyOf(good, 1 + random.nextInt(good.length - 1)));
        }
        assertRefused(Arrays.copyOf(good, EncryptedFile.HEADER_BYTES + 2 * onDisk));
        byte[] moved = good.clone();
        System.arraycopy(good, EncryptedFile.HEADER_BYTES, moved, EncryptedFile.HEADER_BYTES + onDisk, onDisk);
        assertRefused(moved);
    }

    private void assertRefused(byte[] changed) throws IOException {
        Files.write(stored(), changed);
        assertThatThrownBy(this::read).isInstanceOf(IOException.class).hasMessageContaining(stored().toString());
    }

    @Test
    void anotherKeyIsToldFromDamage() throws IOException {
        write(10);
        EncryptedDisk other = new EncryptedDisk(directory, () -> new byte[KeySource.KEY_BYTES]);
        assertThat(disk.hasKeyOf(NAME)).isTrue();
        assertThat(other.hasKeyOf(NAME)).isFalse();
        assertThatThrownBy(() -> other.open(NAME, false)).hasMessageContaining("was encrypted with another key");
        assertThatThrownBy(() -> new EncryptedDisk(directory, () -> new byte[16]))
                .hasMessageContaining("32 bytes, not 16");
    }
}
