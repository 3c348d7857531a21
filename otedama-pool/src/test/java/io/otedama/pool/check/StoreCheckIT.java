package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.StoreProjector;
import io.otedama.chain.Hash256;
import io.otedama.error.ConfigProblem;
import io.otedama.internal.LittleEndian;
import io.otedama.pool.input.Problems;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.StoreServer;
import io.otedama.spi.BootRecord;
import io.otedama.storage.jdbc.PostgresServer;
import io.otedama.storage.jdbc.PostgresStore;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.testkit.Tags;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code check} recognizes the schema of another pool, even after the pool's own journal has dropped its first record.
 */
class StoreCheckIT {
    private static final int RECORDS = 2_000;
    private static final JournalConfig SMALL = JournalConfig.defaults()
            .withSegmentBytes(JournalConfig.MIN_SEGMENT_BYTES)
            .withPreallocationBytes(JournalConfig.MIN_PREALLOCATION_BYTES);

    /** Fills the schema, then deletes the first half of the journal. */
    private static void populate(Path data, long startMillis, String url) {
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), SMALL);
                PostgresStore store = PostgresStore.at(url)) {
            for (int i = 1; i <= RECORDS; i++) {
                journal.append(
                        new BootRecord().encode(LittleEndian.bytes(256), startMillis + i, i, Hash256.ZERO, "pool"));
                if (i % 100 == 0) {
                    journal.flush();
                }
            }
            try (StoreProjector projector = new StoreProjector(journal, store)) {
                projector.catchUp();
            }
            journal.retain(RECORDS / 2);
            journal.deleteBefore(RECORDS / 2);
            assertThat(journal.firstSequence()).isGreaterThan(1);
        }
    }

    private static List<ConfigProblem> check(Path data, String url) {
        Problems problems = new Problems(key -> key);
        PoolSettings settings =
                PoolSettings.builder().data(data).store(new StoreServer(url)).build();
        new JournalCheck(settings, problems, new Problems(key -> key)).checkStore(problems);
        return problems.list();
    }

    @Test
    @Tag(Tags.POSTGRES)
    void rejectsSchemaOfOlderPool(@TempDir Path older, @TempDir Path younger) throws IOException {
        try (EmbeddedPostgres server = PostgresServer.start()) {
            String url = "jdbc:postgresql://localhost:" + server.getPort() + "/postgres?user=postgres&currentSchema=";
            populate(older, 1_000, url + "older");
            populate(younger, 9_000, url + "younger");

            assertThat(check(older, url + "older")).isEmpty();
            assertThat(check(younger, url + "younger")).isEmpty();
            assertThat(check(younger, url + "older"))
                    .singleElement()
                    .asString()
                    .contains("data of another journal", "currentSchema=NAME");
        }
    }
}
