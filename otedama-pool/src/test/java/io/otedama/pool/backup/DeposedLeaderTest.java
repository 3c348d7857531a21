package io.otedama.pool.backup;

import static io.otedama.pool.backup.JournalWriter.KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.spi.PoolClock;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A cluster's leader that learns of another writer from the target, before it has heard of any election. */
@Timeout(300)
@Tag(Tags.SLOW)
class DeposedLeaderTest {
    @TempDir
    Path directory;

    @TempDir
    Path target;

    private JournalWriter leader;

    @BeforeEach
    void supersede() throws IOException {
        leader = new JournalWriter(
                directory.resolve("a"),
                target,
                KEY,
                new ContinuousBackup.Options(
                        Duration.ofDays(1), ContinuousBackup.Writer.LEADER, null, false, PoolClock.system()));
        leader.start(false).uploadAndMaintain();
        JournalWriter.restore(target, KEY, directory.resolve("b"), false);
        try (JournalWriter successor = new JournalWriter(directory.resolve("b"), target, KEY).start(true)) {
            successor.appendAndBackUp(1);
        }
        assertThatThrownBy(() -> leader.appendAndBackUp(1)).hasMessageContaining("has taken over");
    }

    @AfterEach
    void close() {
        leader.close();
    }

    @Test
    void doesNotFailIfItStepsDown() {
        leader.backup.stop();
        assertThat(leader.fatalError).isNotDone();
    }

    @Test
    void failsIfItRemainsTheLeader() {
        assertThat(leader.fatalError.join()).hasMessageContaining("has taken over");
    }
}
