package io.otedama.pool.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pipeline.HashTrial;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.LoggedLines;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.ProofOfWork.CostClass;
import io.otedama.spi.BootRecord;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code check} rejects what {@code run} would reject at startup. */
class CheckStartTest {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    /** The size of a segment header, in bytes. */
    private static final int HEADER_BYTES = 64;

    private static RegtestServer node;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() {
        node = RegtestServer.start(RegtestChain.builder().build());
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** Runs {@code check}, asserts that it finds exactly one problem, and returns its error output. */
    private static String rejection(String... extraArguments) {
        CommandRun check = check(extraArguments);
        assertThat(check.exitCode()).as(check.err()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(check.out()).last().isEqualTo("check: problems=1");
        return check.err();
    }

    private String rejectionOf(String yaml) throws IOException {
        return rejection(
                "--config",
                Files.writeString(directory.resolve("pool.yaml"), yaml).toString());
    }

    /** Creates a journal for the network and returns its only segment. */
    private Path createJournal(Network network) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(512).order(ByteOrder.LITTLE_ENDIAN);
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(directory), JournalConfig.defaults())) {
            journal.append(new BootRecord().encode(bytes, 1, 1, network.genesis(), "pool"));
            journal.flush();
        }
        try (DirectoryStream<Path> segments = Files.newDirectoryStream(DataDirectory.JOURNAL.in(directory), "*.seg")) {
            return segments.iterator().next();
        }
    }

    /** Returns the checksum of a segment's first frame, without the salt. */
    private static int checksum(ByteBuffer segment) {
        CRC32C sum = new CRC32C();
        int record = (segment.getInt(HEADER_BYTES + 8) + 7) / 8 * 8;
        sum.update(segment.array(), HEADER_BYTES + 4, 4 + record);
        return (int) sum.getValue();
    }

    @Test
    void rejectsJournalOfAnotherChain() throws IOException {
        createJournal(Network.LITECOIN_REGTEST);
        assertThat(rejection("--data", directory.toString()))
                .contains("--data: has the journal of a pool on litecoin-regtest, the nodes are on bitcoin-regtest");
    }

    @Test
    void rejectsJournalOfNewerVersion() throws IOException {
        Path file = createJournal(Network.BITCOIN_REGTEST);
        ByteBuffer segment = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
        int before = checksum(segment);
        segment.put(HEADER_BYTES + 12, (byte) 120); // the record's type
        segment.putInt(HEADER_BYTES, segment.getInt(HEADER_BYTES) ^ before ^ checksum(segment));
        Files.write(file, segment.array());
        assertThat(rejection("--data", directory.toString())).contains("--data: ", "or a newer one");
    }

    @Test
    void rejectsUnreadableJournalOfARunningPool() throws IOException {
        Path file = createJournal(Network.BITCOIN_REGTEST);
        FileJournal running = FileJournal.open(DataDirectory.JOURNAL.in(directory), JournalConfig.defaults());
        try (running) {
            byte[] segment = Files.readAllBytes(file);
            segment[HEADER_BYTES + 16] ^= 1;
            Files.write(file, segment);

            assertThat(rejection("--data", directory.toString())).contains("--data: ", "pool cannot start");
        }
    }

    @Test
    void rejectsCorruptJournal() throws IOException {
        Files.write(createJournal(Network.BITCOIN_REGTEST), new byte[4096]);
        assertThat(rejection("--data", directory.toString())).contains("--data: ", "pool cannot start");
    }

    @Test
    void rejectsUnwritableSnapshotDirectory() throws IOException {
        Files.createSymbolicLink(directory.resolve("snapshots"), Path.of("/proc"));
        assertThat(rejection("--data", directory.toString())).contains("/snapshots cannot be written by ");
    }

    @Test
    void uncreatableDataDirectoryCountsAsOneProblem() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        assertThat(rejection("--data", file.resolve("data").toString())).contains(file + " is not a directory");
    }

    @Test
    void portInUseIsReportedInSummaryLine() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CommandRun check = CommandRun.of(
                    "check",
                    "--node",
                    node.url(),
                    "--address",
                    ADDRESS,
                    "--listen",
                    "127.0.0.1:" + taken.getLocalPort());
            assertThat(check.exitCode()).isZero();
            assertThat(check.out()).last().isEqualTo("check: ok portsTaken=1");
            assertThat(check.err()).contains("pool cannot start");
        }
    }

    private String[] clusterOptions(String first) throws IOException {
        String text = "replica: {name: a, members: ['" + first + "', 'b@127.0.0.1:"
                + URI.create(node.url()).getPort() + "']}";
        Path file = Files.writeString(directory.resolve("pool.yaml"), text);
        return new String[] {"--config", file.toString(), "--data", directory.toString()};
    }

    private static CommandRun check(String... extraArguments) {
        List<String> arguments = new ArrayList<>(
                List.of("check", "--node", node.url(), "--address", ADDRESS, "--listen", "127.0.0.1:0"));
        arguments.addAll(List.of(extraArguments));
        return CommandRun.of(arguments.toArray(String[]::new));
    }

    @Test
    void rejectsClusterNodeMissingFromMemberList() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(rejection(clusterOptions("c@127.0.0.1:" + other.getLocalPort())))
                    .contains("replica");
        }
    }

    @Test
    void clusterPortIsProbedUnlessPoolIsRunning() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            CommandRun before = check(clusterOptions("a@" + address));
            assertThat(before.err()).contains("replica.members: " + address + " cannot be bound");
            assertThat(before.out()).last().isEqualTo("check: ok portsTaken=1");

            FileJournal running = FileJournal.open(DataDirectory.JOURNAL.in(directory), JournalConfig.defaults());
            try (running) {
                assertThat(check(clusterOptions("a@" + address)).out()).last().isEqualTo("check: ok");
            }
        }
    }

    @Test
    void wideHasherWithoutSpeedupIsNotLogged() {
        record NoOpProofOfWork(String name, CostClass costClass, long shareMultiplier, Optional<ProofOfWork> wide)
                implements ProofOfWork {
            @Override
            public PowHasher newHasher() {
                return (header, at, out, outAt) -> {};
            }
        }
        ProofOfWork wide = new NoOpProofOfWork("wide", CostClass.EXPENSIVE, 1, Optional.empty());
        ProofOfWork both = new NoOpProofOfWork("both", CostClass.EXPENSIVE, 1, Optional.of(wide));
        assertThat(LoggedLines.of(() -> HashTrial.quickest(both))).isEmpty();
    }

    @Test
    void rejectsReplicatedDataDirectoryWithoutClusterSettings() throws IOException {
        Files.createDirectories(DataDirectory.REPLICA_MEMBERS.in(directory));
        assertThat(rejection("--data", directory.toString())).contains("--data: ", "is replicated by a cluster");
    }

    /** A copy made without {@code -a} leaves the file with these permissions. */
    @Test
    void rejectsWorldReadableDashboardKeyFile() throws IOException {
        Path keys = Files.writeString(directory.resolve("gateway-keys.json"), "{\"format\":1,\"keys\":[]}");
        Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(rejection("--data", directory.toString())).contains("--data: ", "run: chmod 600 " + keys);
    }

    @Test
    void rejectsAuthorityKeyInMissingDirectory() {
        String file = directory.resolve("none/a.key").toString();
        assertThat(rejection("--sv2", "127.0.0.1:0", "--authority-key", file))
                .contains("--authority-key: " + directory.resolve("none") + " does not exist");
    }

    @Test
    void rejectsMaxDifficultyFarBelowStartDifficulty() throws IOException {
        assertThat(rejectionOf("difficulty: { max: 0.5 }"))
                .contains("difficulty.max: 0.5 is far below", "difficulty, 1024", "Write difficulty.start too");
    }

    private static String chainDefinition(String name, String genesis, String more) {
        return "name: " + name + "\ngenesis: " + genesis + "\npubkeyAddress: 111\nscriptAddress: 196\nbech32: bcrt\n"
                + more;
    }

    @Test
    void rejectsChainWithUnknownAlgorithm() throws IOException {
        String genesis = "5e79".repeat(16);
        Path chains = Files.writeString(
                directory.resolve("own.txt"), chainDefinition("startcoin", genesis, "algorithm: x16r\n"));
        try (RegtestServer own = RegtestServer.start(RegtestChain.builder().build())) {
            own.fakeAnswers("getblockhash", 100, '"' + genesis + '"');
            Path file = Files.writeString(directory.resolve("pool.yaml"), "chains: " + chains);
            CommandRun check = CommandRun.of(
                    "check",
                    "--config",
                    file.toString(),
                    "--node",
                    own.url(),
                    "--address",
                    ADDRESS,
                    "--listen=127.0.0.1:0");
            assertThat(check.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(check.err()).contains("chains: unknown proof-of-work algorithm 'x16r'");
        }
    }

    @Test
    void rejectsMergedCoinWithoutTicker() throws IOException {
        Path chains = Files.writeString(
                directory.resolve("own.txt"),
                chainDefinition("besidecoin", "5e7a".repeat(16), "algorithm: sha256d\nchainId: 77\n"));
        assertThat(rejectionOf("chains: " + chains + "\nmerged: { chain: besidecoin, nodes: '" + node.url()
                        + "', address: " + ADDRESS + " }"))
                .contains("merged[0]: has no ticker", "besidecoin");
    }
}
