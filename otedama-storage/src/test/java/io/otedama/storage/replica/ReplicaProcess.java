package io.otedama.storage.replica;

import io.otedama.chain.Hash256;
import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import io.otedama.internal.LittleEndian;
import io.otedama.security.TlsFiles;
import io.otedama.spi.BootRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.TargetRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.storage.journal.Durability;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.replica.ReplicaConfig.Kind;
import io.otedama.storage.replica.ReplicaConfig.Member;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * A cluster node in its own process, so that it can be killed. While it is the leader, it writes batches of worker
 * records and prints the names of those that were acknowledged. Arguments: its directory, its name, {@code found},
 * {@code join} or {@code start}, then all nodes as {@code NAME:HOST:PORT}, with {@code :witness} appended for a
 * witness. With {@code -Dreads=N} it simulates a version that supports format N of {@link BootRecord}, and writes an
 * additional record type once all nodes support it.
 */
final class ReplicaProcess {
    /**
     * The CA certificate. It is stored next to the nodes' directories, which each contain a {@code tls.crt} and a
     * {@code tls.key}.
     */
    static final String AUTHORITY = "authority.crt";

    static final String RUNNING_LINE = "member";
    static final String LEADER_LINE = "leads";
    static final String ACKNOWLEDGED = "has ";

    private static final UUID GROUP = UUID.fromString("c0ffee00-0000-4000-8000-000000000001");
    private static final int MAX_BATCH_RECORDS = 20;
    private static final int RECORD_BYTES = 256;

    /** Small, so that a full disk is noticed at once. */
    private static final int PREALLOCATION_BYTES = 1 << 14;

    private static final long PAUSE_NS = 5_000_000;

    private static final int SUPPORTED_FORMAT = Integer.getInteger("reads", BootRecord.newestFormat());

    private ReplicaProcess() {}

    static Path journal(Path directory) {
        return directory.resolve("journal");
    }

    /** Returns the directory of a node's Raft log. */
    static Path raftLog(Path directory) {
        return directory.resolve("members");
    }

    static ReplicaConfig config(Path directory, String name, List<Member> members) {
        return new ReplicaConfig(
                GROUP,
                name,
                members,
                raftLog(directory),
                new TlsFiles(directory.resolve("tls.crt"), directory.resolve("tls.key")),
                directory.resolveSibling(AUTHORITY));
    }

    static Member member(String argument) {
        String[] parts = argument.split(":");
        return new Member(
                parts[0], parts[1], Integer.parseInt(parts[2]), parts.length > 3 ? Kind.WITNESS : Kind.MACHINE);
    }

    public static void main(String[] arguments) throws Exception {
        Path directory = Path.of(arguments[0]);
        ReplicaConfig config = config(
                directory,
                arguments[1],
                Arrays.stream(arguments).skip(3).map(ReplicaProcess::member).toList());
        String startMode = arguments[2];
        ReplicaServer.StartMode start = startMode.equals("found")
                ? ReplicaServer.StartMode.FOUND
                : startMode.equals("join") ? ReplicaServer.StartMode.JOIN : ReplicaServer.StartMode.GO_ON;
        if (config.localNode().isWitness()) {
            Witness witness = new Witness(config, start);
            System.out.println(RUNNING_LINE);
            new CountDownLatch(1).await();
            witness.close();
        }
        if (startMode.equals("join")) {
            Replica.copyJournal(config, journal(directory), sequence -> {});
        }
        FileJournal journal = FileJournal.open(
                journal(directory),
                JournalConfig.defaults()
                        .withPreallocationBytes(PREALLOCATION_BYTES)
                        .withDurability(Durability.OPERATING_SYSTEM));

        Replica replica = new Replica(config, journal, start, SUPPORTED_FORMAT);
        System.out.println(RUNNING_LINE);
        try {
            while (true) {
                ReplicatedJournal leading = replica.awaitLeadership();
                System.out.println(LEADER_LINE);
                write(leading);
            }
        } catch (PoolException e) {
            System.out.println(e.getMessage());
            System.exit(1);
        }
    }

    private static void write(ReplicatedJournal journal) {
        try {
            append(
                    journal,
                    new BootRecord()
                            .encode(LittleEndian.bytes(RECORD_BYTES), 1, 1, Hash256.ZERO, "pool")
                            .withRules(journal.bootFormat()));
            while (true) {
                List<String> names = new ArrayList<>();
                if (journal.bootFormat() > BootRecord.newestFormat()) {
                    append(journal, new TargetRecord().encode(LittleEndian.bytes(TargetRecord.BYTES), 1, 1));
                }
                for (int i = ThreadLocalRandom.current().nextInt(MAX_BATCH_RECORDS); i >= 0; i--) {
                    String name = UUID.randomUUID().toString();
                    append(journal, new WorkerRecord().encode(LittleEndian.bytes(RECORD_BYTES), 1, 1, name, "account"));
                    names.add(name);
                }
                journal.flush();
                System.out.println(ACKNOWLEDGED + String.join(" ", names));
                LockSupport.parkNanos(PAUSE_NS); // Yields the CPU, because three nodes and the test share a few cores.
            }
        } catch (JournalException e) {
            System.out.println("ended: " + e.getMessage());
        }
    }

    private static void append(ReplicatedJournal journal, RecordView record) {
        var unused = journal.append(record);
    }
}
