package io.otedama.storage.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.otedama.error.PoolException;
import io.otedama.internal.Directories;
import io.otedama.internal.LittleEndian;
import io.otedama.security.TlsFiles;
import io.otedama.spi.WorkerRecord;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.replica.Membership.Role;
import io.otedama.storage.replica.ReplicaConfig.Kind;
import io.otedama.storage.replica.ReplicaConfig.Member;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import io.otedama.testkit.TestCertificate;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster node's Raft log, written by Ratis itself, after a power loss and after damage to the disk. */
@Tag(Tags.PROCESS)
class TornRaftLogTest {
    private static final int BATCH = 200;
    private static final int PAGE_BYTES = 4096;
    private static final int HEADER_BYTES = 8;

    private final UUID group = UUID.randomUUID();
    private final List<Member> members = new ArrayList<>();

    @TempDir
    private Path directory;

    @BeforeEach
    void createCertificates() throws Exception {
        TestCertificate authority = TestCertificate.of("EC", "group", Duration.ofDays(1));
        Files.writeString(directory.resolve("authority.crt"), authority.chainPem());
        members.add(new Member("a", "127.0.0.1", FreePort.find()));
        members.add(new Member("b", "127.0.0.1", FreePort.find(), Kind.OBSERVER));
        for (Member member : members) {
            var unused = authority
                    .issue("EC", member.name(), Duration.ofDays(1))
                    .write(Files.createDirectory(directory.resolve(member.name())));
        }
    }

    @Test
    void tornLastEntryIsDroppedAndEarlierOnesAreReplayed() throws Exception {
        ReplicaConfig config = writeThreeBatches();
        Path segment = segment(config);
        byte[] log = throughLastBatch(Files.readAllBytes(segment));
        int last = lastOf(entryOffsets(log));
        Files.write(segment, withZeros(log, nextPage(last), log.length));
        Directories.delete(directory.resolve("a/journal"));
        Files.deleteIfExists(new ReplicaDirectory(config).markFile());

        try (FileJournal journal = journal("a");
                Replica node = Replica.start(config, journal)) {
            ReplicatedJournal leader = node.awaitLeadership();
            assertThat(leader.durableSequence()).isEqualTo(2 * BATCH);
            write(leader);
            assertThat(leader.durableSequence()).isEqualTo(3 * BATCH);
        }
    }

    @Test
    void onlyTheLastEntryIsEverTruncated() throws Exception {
        Path segment = segment(writeThreeBatches());
        byte[] log = throughLastBatch(Files.readAllBytes(segment));
        int last = lastOf(entryOffsets(log));
        int earlier = lastOf(entryOffsets(throughLastBatch(Arrays.copyOf(log, last))));

        Files.write(segment, log);
        RaftLogRecovery.recover(segment.getParent());
        assertThat(segment).hasBinaryContent(log);

        for (byte[] torn : List.of(
                withZeros(log, last + 1, log.length),
                withZeros(log, last, nextPage(last)),
                withZeros(log, nextPage(last), nextPage(last) + 512),
                withFlippedBits(log, last + 100),
                Arrays.copyOf(log, last + 1),
                Arrays.copyOf(log, nextPage(last)))) {
            Files.write(segment, torn);
            RaftLogRecovery.recover(segment.getParent());
            assertThat(segment).hasBinaryContent(Arrays.copyOf(log, last));
        }

        for (byte[] damaged : List.of(
                withFlippedBits(log, 0),
                withFlippedBits(log, earlier + 1),
                withFlippedBits(log, last - 1),
                withZeros(log, earlier, nextPage(earlier)))) {
            Files.write(segment, damaged);
            assertThatThrownBy(() -> RaftLogRecovery.recover(segment.getParent()))
                    .hasMessageContaining(segment.toString());
            assertThat(segment).hasBinaryContent(damaged);
        }

        Files.delete(segment);
        Path closed = Files.write(segment.resolveSibling("log_0-9"), withFlippedBits(log, last + 100));
        assertThatThrownBy(() -> RaftLogRecovery.recover(closed.getParent())).hasMessageContaining(closed.toString());
    }

    @Test
    void earlierCorruptionStopsNodeWithRemedyThatKeepsItsJournal() throws Exception {
        ReplicaConfig follower = config("b", 2);
        try (FileJournal leadersJournal = journal("a");
                Replica leader = Replica.found(config("a", 1), leadersJournal)) {
            ReplicatedJournal pool = leader.awaitLeadership();
            Replica.copyJournal(follower, directory.resolve("b/journal"), sequence -> {});
            try (FileJournal journal = journal("b")) {
                try (Replica node = Replica.join(follower, journal)) {
                    write(pool);
                    write(pool);
                    await().until(() -> node.role() == Role.FOLLOWS && journal.durableSequence() == 2 * BATCH);
                }
                Path segment = segment(follower);
                Files.write(segment, withFlippedBits(Files.readAllBytes(segment), HEADER_BYTES + 5));

                assertThatThrownBy(() -> Replica.start(follower, journal))
                        .isInstanceOf(PoolException.class)
                        .hasMessageContaining(segment + " is damaged at byte " + HEADER_BYTES)
                        .hasMessageContaining("move " + segment.getParent());

                Files.move(segment.getParent(), directory.resolve("damaged"));
                try (Replica node = Replica.start(follower, journal)) {
                    write(pool);
                    await().until(() -> node.role() == Role.FOLLOWS && journal.durableSequence() == 3 * BATCH);
                }
            }
        }
    }

    private ReplicaConfig writeThreeBatches() throws InterruptedException {
        ReplicaConfig config = config("a", 1);
        try (FileJournal journal = journal("a");
                Replica node = Replica.found(config, journal)) {
            ReplicatedJournal leader = node.awaitLeadership();
            for (int i = 0; i < 3; i++) {
                write(leader);
            }
        }
        return config;
    }

    /** Writes one Raft entry that spans several pages. */
    private static void write(ReplicatedJournal journal) {
        for (int i = 0; i < BATCH; i++) {
            var unused = journal.append(new WorkerRecord().encode(LittleEndian.bytes(256), 1, 1, "w" + i, "account"));
        }
        journal.flush();
    }

    private static Path segment(ReplicaConfig config) throws IOException {
        try (Stream<Path> files = Files.walk(config.directory())) {
            return files.filter(file -> file.getFileName().toString().startsWith("log_inprogress_"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** Returns the log up to its last batch, without the small entries that a leader may append by itself. */
    private static byte[] throughLastBatch(byte[] log) throws IOException {
        int last = lastOf(entryOffsets(log));
        return log.length - last > PAGE_BYTES ? log : throughLastBatch(Arrays.copyOf(log, last));
    }

    private static List<Integer> entryOffsets(byte[] log) throws IOException {
        List<Integer> offsets = new ArrayList<>();
        int at = HEADER_BYTES;
        while (at < log.length && log[at] != 0) {
            offsets.add(at);
            CodedInputStream in = CodedInputStream.newInstance(ByteBuffer.wrap(log, at, log.length - at));
            at += in.readRawVarint32() + in.getTotalBytesRead() + Integer.BYTES;
        }
        return offsets;
    }

    private static int lastOf(List<Integer> offsets) {
        return offsets.get(offsets.size() - 1);
    }

    private static int nextPage(int offset) {
        return (offset / PAGE_BYTES + 1) * PAGE_BYTES;
    }

    private static byte[] withZeros(byte[] log, int from, int to) {
        byte[] copy = log.clone();
        Arrays.fill(copy, from, to, (byte) 0);
        return copy;
    }

    private static byte[] withFlippedBits(byte[] log, int at) {
        byte[] copy = log.clone();
        copy[at] = (byte) ~copy[at];
        return copy;
    }

    private ReplicaConfig config(String name, int knownMembers) {
        Path own = directory.resolve(name);
        return new ReplicaConfig(
                group,
                name,
                members.subList(0, knownMembers),
                own.resolve("members"),
                new TlsFiles(own.resolve("tls.crt"), own.resolve("tls.key")),
                directory.resolve("authority.crt"));
    }

    private FileJournal journal(String name) {
        return FileJournal.open(directory.resolve(name).resolve("journal"), JournalConfig.defaults());
    }
}
