package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Hash256;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.spi.BootRecord;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EarlierDataCheckTest {
    private static final Path DATA = DataDirectory.UNNAMED;

    @TempDir
    Path root;

    private Path pool;
    private Path elsewhere;
    private Path home;

    @BeforeEach
    void aPoolHasRun() throws IOException {
        pool = Files.createDirectories(root.resolve("srv/pool"));
        elsewhere = Files.createDirectories(root.resolve("etc"));
        home = Files.createDirectories(root.resolve("home"));
        journal(pool, true);
    }

    private static void journal(Path standing, boolean hasRecord) throws IOException {
        Path directory = Files.createDirectories(DataDirectory.journal(standing.resolve(DATA)));
        try (FileJournal journal = FileJournal.open(directory, JournalConfig.defaults())) {
            if (hasRecord) {
                ByteBuffer bytes = ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
                journal.append(new BootRecord().encode(bytes, 1, 1, Hash256.ZERO, "pool"));
                journal.flush();
            }
        }
    }

    @Test
    void aStartThatFailedHasNone() throws IOException {
        journal(elsewhere, false);
        assertThat(EarlierDataCheck.of(DATA, home, elsewhere)).isEmpty();
    }

    @Test
    void theyAreFoundFromNearby() throws IOException {
        Path below = Files.createDirectories(pool.resolve("a/b"));
        Path books = pool.resolve(DATA).toAbsolutePath().normalize();
        assertThat(EarlierDataCheck.of(DATA, below, home)).containsExactly(books);
        assertThat(EarlierDataCheck.of(DATA, pool.getParent(), home)).containsExactly(books);
        assertThat(EarlierDataCheck.of(DATA, Files.createDirectories(root.resolve("srv/other")), home))
                .containsExactly(books);
        assertThat(EarlierDataCheck.of(DATA, elsewhere, pool)).containsExactly(books);
        assertThat(EarlierDataCheck.of(DATA, elsewhere, pool.getParent())).containsExactly(books);
    }

    @Test
    void ofAWholePathThereAreNoOthers() {
        assertThat(EarlierDataCheck.of(pool.resolve(DATA), elsewhere, home)).isEmpty();
        assertThat(EarlierDataCheck.of(DATA, pool, home)).isEmpty();
    }
}
