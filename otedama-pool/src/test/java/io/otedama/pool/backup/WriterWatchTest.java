package io.otedama.pool.backup;

import static io.otedama.pool.backup.JournalWriter.KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.spi.PoolClock;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A restore that is rehearsed beside a running pool. */
@Timeout(300)
@Tag(Tags.SLOW)
class WriterWatchTest {
    @TempDir
    Path directory;

    @TempDir
    Path target;

    private JournalWriter open(String name) {
        return new JournalWriter(
                directory.resolve(name),
                target,
                KEY,
                new ContinuousBackup.Options(
                        Duration.ofSeconds(1), ContinuousBackup.Writer.POOL, null, true, PoolClock.system()));
    }

    @Test
    void copyWithEveryRecordTakesOverOnlyOnceItsIdleOriginalHasStopped() throws IOException {
        try (JournalWriter original = open("original").start(false)) {
            original.appendAndBackUp(5);
            JournalWriter.restore(target, KEY, directory.resolve("copy"), false);

            try (JournalWriter copy = open("copy")) {
                copy.target.after = request -> {
                    if (request.startsWith("get claims/")) { // On a busy host, an upload can outlast the watch.
                        List<String> end = original.target.list("log/", 1);
                        await().until(() -> !original.target.list("log/", 1).equals(end));
                    }
                };
                assertThatThrownBy(() -> {
                            var unused = copy.backup.start(true, (where, error, fatal) -> {});
                            copy.backup.backUp().join();
                        })
                        .hasMessageContaining("is still backing up");
            }
            assertThat(original.target.list("claims/", 2)).hasSize(1);
            original.backup.backUp().join();
        }

        try (JournalWriter copy = open("copy").start(true)) {
            assertThat(copy.appendAndBackUp(1)).isEqualTo(copy.backup.backedUpSequence());
        }
    }
}
