package io.otedama.pool.backup;

import static io.otedama.pool.backup.JournalWriter.KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.pool.replica.ClusterKey;
import io.otedama.spi.JournalCursor;
import io.otedama.storage.journal.BackedUpMark;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(300)
class BackupFenceTest {
    @TempDir
    Path directory;

    private Path target;
    private JournalWriter leader;

    /** Records 1 to 7 are backed up in three objects, and 8 to 10 are not. */
    @BeforeEach
    void startLeader() throws IOException {
        target = Files.createTempDirectory(directory, "target");
        leader = new JournalWriter(Files.createTempDirectory(directory, "leader"), target, KEY);
        leader.start(false).uploadAndMaintain();
        leader.appendAndBackUp(3);
        leader.appendAndBackUp(3);
        leader.append(3);
    }

    @AfterEach
    void killLeader() {
        leader.kill();
    }

    private JournalWriter replicaWith(long records) throws IOException {
        JournalWriter replica = new JournalWriter(Files.createTempDirectory(directory, "replica"), target, KEY);
        try (JournalCursor cursor = leader.file.readFrom(1)) {
            while (cursor.next() && cursor.record().sequence() <= records) {
                replica.file.append(cursor.record());
            }
        }
        replica.file.flush();
        return replica;
    }

    private static long raise(JournalWriter replica) throws IOException {
        try (BackupFence fence = new BackupFence(
                new BackupStore(replica.target, KEY), Duration.ofSeconds(1), replica.file, replica.data)) {
            return fence.raise();
        }
    }

    private void assertFenced() throws IOException {
        try (JournalWriter nextLeader = replicaWith(Long.MAX_VALUE)) {
            assertThatThrownBy(() -> nextLeader.start(true)).hasMessageContaining("is out of date");
        }
        assertThatThrownBy(() -> leader.appendAndBackUp(1)).hasMessageContaining("has taken over");
    }

    @Test
    void aFencedClusterNodeIsToldToJoinInsteadOfStartingASecondCopy() throws IOException {
        try (JournalWriter standby = replicaWith(7);
                JournalWriter nextLeader = replicaWith(10)) {
            ClusterKey.create().store(leader.data, true);
            ClusterKey.create().store(nextLeader.data, true);
            raise(standby);

            assertThatThrownBy(() -> nextLeader.start(true))
                    .hasMessageContaining("replica join")
                    .hasMessageNotContaining("of its own");
            assertThatThrownBy(() -> leader.appendAndBackUp(1))
                    .hasMessageContaining("replica join")
                    .hasMessageNotContaining("restore");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 4, 7, 9, 10})
    void keepsEveryBackedUpRecordAndFencesThisLeaderAndTheNext(int replicated) throws IOException {
        try (JournalWriter standby = replicaWith(replicated)) {
            int kept = Math.max(7, replicated);
            assertThat(raise(standby)).isEqualTo(kept);
            assertThat(JournalWriter.records(standby.data).subList(0, kept))
                    .isEqualTo(JournalWriter.records(leader.data).subList(0, kept));
            assertFenced();

            long last = standby.start(true).appendAndBackUp(1);
            assertThat(JournalWriter.restore(target, KEY, directory.resolve("restored"), false)
                            .copied()
                            .records())
                    .isEqualTo(last);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void fetchesThePinnedKeysFromTheEndOfALongLog() throws IOException {
        for (String name : KeyFiles.NAMES) {
            Files.writeString(leader.data.resolve(name), "the leader's");
        }
        for (int i = 0; i < 100; i++) {
            leader.appendAndBackUp(1);
        }
        try (JournalWriter standby = replicaWith(Long.MAX_VALUE)) {
            Files.writeString(standby.data.resolve("federation.key"), "the standby's");
            Files.writeString(standby.data.resolve(KeyFiles.TOKEN_KEY), "the standby's");
            AtomicInteger requests = new AtomicInteger();
            standby.target.before = request -> requests.incrementAndGet();

            raise(standby);

            assertThat(requests).hasValueLessThan(50);
            Path restored = directory.resolve("restored");
            var unused = JournalWriter.restore(target, KEY, restored, false);
            for (String name : List.of("region.key", "sv2-authority.key", "federation.key")) {
                assertThat(standby.data.resolve(name)).hasContent("the leader's");
                assertThat(restored.resolve(name)).hasContent("the leader's");
            }
            assertThat(standby.data.resolve("federation.key.replaced")).hasContent("the standby's");
            assertThat(standby.data.resolve(KeyFiles.TOKEN_KEY)).hasContent("the standby's");
        }
    }

    @Test
    void aLostObjectWithTheKeysDoesNotStopTheTakeover() throws IOException {
        leader.target.delete(leader.target.list("log/", 2).get(1));
        try (JournalWriter standby = replicaWith(7)) {
            assertThat(raise(standby)).isEqualTo(7);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void canBeRepeatedAfterAKillAtAnyRequest() throws IOException {
        for (int survived = 0; ; survived++) {
            try (JournalWriter standby = replicaWith(6)) {
                AtomicInteger left = new AtomicInteger(survived);
                standby.target.before = request -> {
                    if (left.getAndDecrement() <= 0) {
                        throw new IOException("killed");
                    }
                };
                try {
                    raise(standby);
                    assertThat(survived).isGreaterThan(5);
                    return;
                } catch (IOException e) {
                    standby.target.before = request -> {};
                }
                assertThat(raise(standby)).isGreaterThanOrEqualTo(7);
                assertFenced();
                standby.start(true).appendAndBackUp(1);
            }
            killLeader();
            startLeader();
        }
    }

    @Test
    void yieldsToALeaderThatUploadsJustBeforeTheClaim() throws IOException {
        try (JournalWriter standby = replicaWith(7)) {
            standby.target.before = request -> {
                if (request.startsWith("put claims/")) {
                    leader.appendAndBackUp(1);
                }
            };
            assertThatThrownBy(() -> raise(standby)).hasMessageContaining("is out of date");
            leader.appendAndBackUp(1);
        }
    }

    @Test
    void yieldsToALeaderThatIsElectedJustAfterTheClaim() throws IOException {
        try (JournalWriter standby = replicaWith(7);
                JournalWriter nextLeader = replicaWith(10)) {
            standby.target.before = request -> {
                if (request.startsWith("put log/")) {
                    nextLeader.start(true).appendAndBackUp(1);
                }
            };
            assertThatThrownBy(() -> raise(standby)).hasMessageContaining("has taken over");
            assertThatThrownBy(() -> raise(standby)).hasMessageContaining("another history");
            nextLeader.appendAndBackUp(1);
        }
    }

    @Test
    void ofTwoStandbysOnlyTheLastCanRun() throws IOException {
        try (JournalWriter first = replicaWith(7);
                JournalWriter second = replicaWith(7)) {
            raise(first);
            raise(second);
            assertThatThrownBy(() -> first.start(true)).hasMessageContaining("is out of date");
            second.start(true).appendAndBackUp(1);
        }
    }

    /** A mirror under the same name is such a target, and the old nodes would go on paying through the original. */
    @ParameterizedTest
    @ValueSource(ints = {3, 10})
    void rejectsATargetThatLacksWhatTheLeaderHasBackedUp(int replicated) throws IOException {
        leader.target.delete(leader.target.list("log/", 1).get(0));
        try (JournalWriter standby = replicaWith(replicated)) {
            BackedUpMark.adopt(standby.file.disk(), BackedUpMark.export(leader.file.disk()));
            assertThatThrownBy(() -> raise(standby)).hasMessageContaining("had backed up record 7");
            assertThat(standby.file.durableSequence()).isEqualTo(replicated);
        }
    }

    @Test
    void rejectsALogThatDoesNotReachBackToTheJournal() throws IOException {
        leader.target.delete(leader.target.list("log/", 2).get(1));
        try (JournalWriter standby = replicaWith(2)) {
            assertThatThrownBy(() -> raise(standby)).hasMessageContaining("does not reach back");
        }
    }
}
