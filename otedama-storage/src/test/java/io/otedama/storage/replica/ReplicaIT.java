package io.otedama.storage.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.spi.BootRecord;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Further failure scenarios, with cluster nodes as processes. Runs only with {@code -Dkills=N}, because three nodes
 * keep two cores busy for minutes.
 */
@EnabledIfSystemProperty(named = "kills", matches = "\\d+", disabledReason = "needs -Dkills=N")
@Tag(Tags.KILL)
@Tag(Tags.PROCESS)
class ReplicaIT {
    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    /** The kill point "witness alone has the newest batch". */
    @Test
    void witnessWithOnlyCopyOfNewestBatchLeadsUntilFullNodeHasIt() throws Exception {
        try (ProcessGroup group = ProcessGroup.bootstrap(directory, List.of("a", "b"), "w")) {
            String leader = group.awaitBatch("");
            String other = leader.equals("a") ? "b" : "a";
            group.kill(other);
            group.awaitBatch("");
            group.awaitBatch("");
            group.kill(leader);
            group.start(other, "start");
            assertThat(group.awaitBatch(leader)).isEqualTo(other);
            Set<String> acknowledged = group.acknowledged();
            assertThat(new HashSet<>(group.journal(other)).containsAll(acknowledged))
                    .isTrue();
            group.start(leader, "start");
            group.awaitFullReplication();
            group.assertJournalsConsistent();
        }
    }

    /** Raft logs are compacted while all full nodes are up, but not while one is down. */
    @Test
    void witnessRetainsEntriesThatOfflineNodeLacks() throws Exception {
        String[] small = {"env", "JAVA_TOOL_OPTIONS=-Dotedama.replicaSegment=64KB"};
        try (ProcessGroup group = new ProcessGroup(directory, List.of("a", "b"), "w")) {
            for (String name : List.of("a", "b", "w")) {
                group.start(name, "found", small);
            }
            String leader = group.awaitBatch("");
            String other = leader.equals("a") ? "b" : "a";
            await().atMost(Duration.ofMinutes(5)).until(() -> group.firstLogIndex("w") > 0);
            group.awaitFullReplication();
            group.kill(other);
            group.kill("w");
            group.start("w", "start", small);
            long last = group.recentLogIndex(leader);
            await().atMost(Duration.ofMinutes(5)).until(() -> group.recentLogIndex("w") > last + 2_000);
            assertThat(group.firstLogIndex("w")).isLessThan(last + 500);
            group.kill(leader);
            group.start(other, "start", small);
            assertThat(group.awaitBatch(leader)).isEqualTo(other);
            Set<String> acknowledged = group.acknowledged();
            assertThat(new HashSet<>(group.journal(other)).containsAll(acknowledged))
                    .isTrue();
            group.start(leader, "start", small);
            await().atMost(Duration.ofMinutes(5)).until(() -> group.firstLogIndex("w") > last);
            group.awaitFullReplication();
            group.assertJournalsConsistent();
        }
    }

    /** The next version has an additional record type, and the leader is upgraded last. */
    @Test
    void newRecordTypeIsWrittenOnlyAfterAllNodesAreUpgraded() throws Exception {
        int next = BootRecord.newestFormat() + 1;
        String[] upgraded = {"env", "JAVA_TOOL_OPTIONS=-Dreads=" + next};
        List<String> names = new ArrayList<>(List.of("a", "b", "c"));
        try (ProcessGroup group = ProcessGroup.bootstrap(directory, names, "")) {
            String first = group.awaitBatch("");
            names.sort(Comparator.comparing(first::equals));
            for (String name : names) {
                group.kill(name);
                group.awaitBatch(name);
                group.start(name, "start", upgraded);
                awaitFormatAnnounced(group, name, next);
                group.awaitFullReplication();
                assertThat(group.read(name, RecordType.TARGET, RecordView::sequence))
                        .isEmpty();
            }
            String leader = group.awaitBatch("");
            group.kill(leader);
            String last = group.awaitBatch(leader);
            await().until(() ->
                    !group.read(last, RecordType.TARGET, RecordView::sequence).isEmpty());
            assertThat(group.read(last, RecordType.BOOT, RecordView::format)).contains(next);
            group.start(leader, "start");
            assertThat(group.awaitExit(leader)).contains("upgrade this node");
            group.start(leader, "start", upgraded);
            group.awaitFullReplication();
            group.assertJournalsConsistent();
        }
    }

    /** Waits until the other nodes know which record format the named node supports. */
    private static void awaitFormatAnnounced(ProcessGroup group, String name, int format) {
        for (String node : List.of("a", "b", "c")) {
            if (node.equals(name)) {
                continue; // It needs no announcement of its own format, and skips it if it catches up by copying.
            }
            Path formatsFile = ReplicaProcess.raftLog(group.directoryOf(node)).resolve("formats");
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> Files.exists(formatsFile)
                            && Files.readString(formatsFile).contains(name + "=" + format));
        }
    }

    @Test
    void wipedNodeRejoinsCluster() throws Exception {
        try (ProcessGroup group = ProcessGroup.bootstrap(directory, List.of("a", "b", "c"), "")) {
            String leader = group.awaitBatch("");
            String wiped = leader.equals("a") ? "b" : "a";
            group.kill(wiped);
            for (Path deleted : List.of(
                    ReplicaProcess.journal(group.directoryOf(wiped)),
                    ReplicaProcess.raftLog(group.directoryOf(wiped)))) {
                try (Stream<Path> files = Files.walk(deleted)) {
                    for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                        Files.delete(file);
                    }
                }
            }
            group.start(wiped, "join");
            group.awaitRunning(wiped);
            group.awaitFullReplication();
            group.kill(leader);
            group.awaitBatch(leader);
            group.assertJournalsConsistent();
        }
    }

    @Test
    void partitionedLeaderAcknowledgesNothing() throws Exception {
        List<String> names = List.of("a", "b", "c");
        try (PrivateNetwork network = new PrivateNetwork(names.size());
                ProcessGroup group =
                        new ProcessGroup(directory, names, "", name -> network.address(names.indexOf(name) + 1))) {
            for (String name : names) {
                group.start(name, "found", network.commandPrefix(names.indexOf(name) + 1));
            }
            String leader = group.awaitBatch("");
            group.awaitFullReplication();
            for (int i = 0; i < names.size(); i++) {
                network.disconnect(names.indexOf(leader) + 1);
                String next = group.awaitBatch(leader);
                long before = group.batches(leader);
                group.awaitBatch(leader);
                assertThat(group.batches(leader)).isEqualTo(before);
                network.reconnect(names.indexOf(leader) + 1);
                group.awaitFullReplication();
                leader = next;
            }
            group.assertJournalsConsistent();
        }
    }

    /** Fills first the leader's Raft log disk, then its journal disk. Each is a small private disk. */
    @Test
    void clusterRecoversFromFullDiskOnLeader() throws Exception {
        try (ProcessGroup group = new ProcessGroup(directory, List.of("a", "b", "c"), "")) {
            for (String name : List.of("a", "b", "c")) {
                group.bootstrapOnSmallDisks(name);
            }
            String leader = group.awaitBatch("");
            leader = fillDisk(group, leader, ReplicaProcess.raftLog(group.directoryOf(leader)));
            fillDisk(group, leader, ReplicaProcess.journal(group.directoryOf(leader)));
            group.awaitFullReplication();
            for (String name : List.of("a", "b", "c")) {
                group.signal(name, "STOP");
            }
            for (String name : List.of("a", "b", "c")) {
                // This is the last chance to read the journals: the disks disappear with their processes.
                assertThat(group.journal(name)).isNotEmpty();
            }
            group.assertJournalsConsistent();
        }
    }

    /**
     * Fills the leader's disk, frees it after the failover, and returns the new leader once the former one has caught
     * up.
     */
    private static String fillDisk(ProcessGroup group, String leader, Path disk) throws Exception {
        Path filler = group.seenBy(leader, disk).resolve("filler");
        try (OutputStream file = Files.newOutputStream(filler)) {
            byte[] chunk = new byte[4096];
            while (true) {
                file.write(chunk);
            }
        } catch (IOException e) {
            System.out.println(leader + " is full: " + e.getMessage());
        }
        String next = group.awaitBatch(leader);
        System.out.println(next + " leads");
        Files.delete(filler);
        group.awaitFullReplication();
        return next;
    }
}
