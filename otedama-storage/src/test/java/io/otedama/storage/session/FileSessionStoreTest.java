package io.otedama.storage.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Difficulty;
import io.otedama.chain.SeededRandom;
import io.otedama.contract.SessionStoreContract;
import io.otedama.error.SessionStoreException;
import io.otedama.internal.CheckedFile;
import io.otedama.spi.SessionStore;
import io.otedama.spi.WorkerState;
import io.otedama.storage.session.FileSessionStore.WorkerFileFormat;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FileSessionStoreTest extends SessionStoreContract {
    private static final WorkerState STATE = new WorkerState(Difficulty.of("1.5"), 1_000, 2, 3);

    @Override
    protected SessionStore open(Path directory, int maxWorkers) {
        return FileSessionStore.open(directory.resolve("sessions.dat"), maxWorkers);
    }

    private Path file() {
        return directory.resolve("sessions.dat");
    }

    private byte[] writeSampleFile() throws IOException {
        for (int i = 0; i < 20; i++) {
            store.save("worker" + i, STATE);
        }
        store.close();
        return Files.readAllBytes(file());
    }

    @Test
    @Tag(Tags.SLOW)
    void corruptFileIsMovedAsideAndStoreStartsEmpty() throws Exception {
        byte[] good = writeSampleFile();
        long seed = SeededRandom.seedFor(FileSessionStoreTest.class);
        Random random = new Random(seed);
        for (int i = 0; i < 100; i++) {
            byte[] bad = good.clone();
            bad[random.nextInt(bad.length)] ^= (byte) (1 << random.nextInt(8));
            assertMovedAside(bad);
        }
        for (int length : new int[] {0, 1, 19, 20, good.length - 1}) {
            assertMovedAside(Arrays.copyOf(good, length));
        }
    }

    private void assertMovedAside(byte[] bad) throws IOException {
        Files.write(file(), bad);
        try (FileSessionStore opened = FileSessionStore.open(file(), 100)) {
            assertThat(opened.size()).isZero();
            Path aside = opened.damagedFile().orElseThrow();
            assertThat(aside.getFileName().toString()).startsWith("sessions.dat.damaged-");
            assertThat(Files.readAllBytes(aside)).isEqualTo(bad);
            assertThat(opened.save("new", STATE)).isTrue();
        }
        try (FileSessionStore opened = FileSessionStore.open(file(), 100)) {
            assertThat(opened.damagedFile()).isEmpty();
            assertThat(opened.size()).isEqualTo(1);
        }
    }

    @Test
    void rejectsNewerFileFormatWithoutModifyingFile() throws Exception {
        byte[] bytes = writeSampleFile();
        ByteBuffer newer = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        newer.putInt(8, WorkerFileFormat.FILE.newestFormat() + 1);
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, bytes.length - CheckedFile.CRC_BYTES);
        newer.putInt(bytes.length - CheckedFile.CRC_BYTES, (int) crc.getValue());
        Files.write(file(), bytes);
        assertThatThrownBy(() -> FileSessionStore.open(file(), 100))
                .isInstanceOf(SessionStoreException.class)
                .hasMessageContaining(file().toString())
                .hasMessageContaining("format 2");
        assertThat(Files.readAllBytes(file())).isEqualTo(bytes);
    }

    @Test
    void rejectsSecondStoreOnSameFile() {
        assertThatThrownBy(() -> FileSessionStore.open(file(), 100))
                .isInstanceOf(SessionStoreException.class)
                .hasMessageContaining("in use");
        assertThat(store.save("a", STATE)).isTrue();
    }

    @Test
    void failedWriteKeepsOldFileAndNextSyncSucceeds() throws Exception {
        store.save("a", STATE);
        store.sync();
        byte[] before = Files.readAllBytes(file());
        Path obstacle =
                Files.createDirectories(directory.resolve("sessions.dat.part").resolve("in the way"));
        store.save("b", STATE);
        assertThatThrownBy(() -> store.sync())
                .isInstanceOf(SessionStoreException.class)
                .hasMessageContaining("cannot be written");
        assertThat(Files.readAllBytes(file())).isEqualTo(before);
        Files.delete(obstacle);
        Files.delete(obstacle.getParent());
        store.sync();
        reopen();
        assertThat(store.load("b")).isEqualTo(STATE);
    }

    @Test
    void loadsWorkersBeyondLimitButRejectsNewOnes() throws Exception {
        writeSampleFile();
        store = open(directory, 5);
        assertThat(store.size()).isEqualTo(20);
        assertThat(store.save("new", STATE)).isFalse();
        assertThat(store.save("worker3", STATE)).isTrue();
    }
}
