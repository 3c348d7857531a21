package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Difficulty;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.TargetRecord;
import io.otedama.spi.WorkerState;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.journal.JournalReader;
import io.otedama.storage.session.FileSessionStore;
import io.otedama.testkit.Tags;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every later version must open data directories written by released versions, compute the same ledger, and resume from
 * them.
 */
@Timeout(300)
class ReleasedDataIT extends ReleasedDirectories {
    /** The released record types. Type 12 was dropped before release. */
    private static final Set<Integer> RELEASED_RECORD_TYPES =
            Set.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 13, 14, 15, 16, 17);

    @ParameterizedTest
    @ValueSource(strings = {WALLET, COINBASE, MERGED, ARCHIVE, KILLED})
    void replayedLedgerMatchesTheReleasedBalancesExactly(String name) throws IOException {
        Path data = unpack(name);
        CommandRun verify = ledger("verify", data);

        assertThat(verify.exitCode()).as(verify.err()).isZero();
        assertThat(verify.out())
                .hasSize(Set.of(MERGED, ARCHIVE, KILLED).contains(name) ? 2 : 1)
                .first()
                .asString()
                .startsWith(expected(name).get(0));
        assertThat(balances(data))
                .hasSizeGreaterThan(4)
                .isEqualTo(balances(expected(name).get(1)));
    }

    @Test
    void fixturesContainEveryReleasedRecordType() throws IOException {
        Set<RecordType> found = EnumSet.noneOf(RecordType.class);
        for (String name : List.of(WALLET, COINBASE, MERGED, ARCHIVE, KILLED)) {
            try (JournalReader journal = JournalReader.open(DataDirectory.JOURNAL.in(unpack(name)));
                    JournalCursor cursor = journal.readFrom(1)) {
                while (cursor.next()) {
                    found.add(cursor.record().type());
                }
            }
        }
        assertThat(found).extracting(RecordType::code).containsExactlyInAnyOrderElementsOf(RELEASED_RECORD_TYPES);
    }

    /** A file that is no longer read would mean lost data, and an undocumented one would puzzle operators. */
    @ParameterizedTest
    @ValueSource(strings = {WALLET, COINBASE, MERGED, FEDERATION + "/pool-1", ARCHIVE, CLUSTER + "/a"})
    void manualDocumentsEveryFileInTheDataDirectory(String name) throws IOException {
        Path data = unpack(name.replaceFirst("/.*", "")).resolveSibling(name);
        Path manual = SourceTree.ofRepository().root().resolve("docs");
        String manualText = Files.readString(manual.resolve("reference/data-directory.md"))
                + Files.readString(manual.resolve("concepts/storage.md"));
        try (Stream<Path> files = Files.list(data)) {
            assertThat(files.map(file -> file.getFileName() + (Files.isDirectory(file) ? "/" : ""))
                            .map(file -> file.replaceFirst("(-wal|-shm|\\.lock)$", "")
                                    .replaceFirst("^store-.*\\.db$", "store-CHAIN.db")
                                    .replaceFirst("^wallet-.*\\.locks$", "wallet-CHAIN.locks")))
                    .allSatisfy(file -> assertThat(manualText).containsPattern("[`/]" + Pattern.quote(file) + "[`\"]"));
        }
    }

    @Test
    void readsSavedWorkerStateAndBans() throws IOException {
        Path data = unpack(WALLET);
        try (FileSessionStore sessions = FileSessionStore.open(data.resolve("sessions.dat"))) {
            assertThat(sessions.damagedFile()).isEmpty();
            assertThat(sessions.load("alice.rig"))
                    .isEqualTo(new WorkerState(Difficulty.of("0.5"), 1_790_000_000_000L, 1_000, 10));
        }
        assertThat(CommandRun.of("guard", "list", "--data", data.toString()).out())
                .anyMatch(line -> line.startsWith("203.0.113.7 ") && line.contains("garbage"));
    }

    /** Archives the closed segments. The archive keeps every byte, because an earlier version started the journal. */
    private static void archive(Path data) throws IOException {
        Path directory = DataDirectory.JOURNAL.in(data);
        List<String> before = records(directory);
        try (FileJournal journal = FileJournal.open(
                directory, JournalConfig.defaults().withSegmentBytes(JournalConfig.MIN_SEGMENT_BYTES))) {
            ByteBuffer bytes = ByteBuffer.allocate(TargetRecord.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            journal.append(new TargetRecord().encode(bytes, 1_790_000_000_000L, 0x207fffff)); // Starts a new segment.
            journal.flush();
            journal.archiveBefore(journal.durableSequence());
            await().atMost(TIMEOUT)
                    .until(() -> Files.exists(directory.resolve("00000000000000000001.archive"))
                            && Files.notExists(directory.resolve("00000000000000000001.seg")));
        }
        assertThat(records(directory)).startsWith(before.toArray(String[]::new)).hasSize(before.size() + 1);
    }

    private static List<String> records(Path directory) {
        List<String> all = new ArrayList<>();
        try (JournalReader journal = JournalReader.open(directory);
                JournalCursor cursor = journal.readFrom(1)) {
            while (cursor.next()) {
                RecordView record = cursor.record();
                ByteBuffer copy = ByteBuffer.allocate(record.length()).order(ByteOrder.LITTLE_ENDIAN);
                record.copyTo(copy, 0, record.sequence());
                all.add(HexFormat.of().formatHex(copy.array()));
            }
        }
        return all;
    }

    @ParameterizedTest
    @ValueSource(strings = {WALLET, COINBASE, MERGED})
    void archivedJournalYieldsTheSameLedger(String name) throws IOException {
        Path data = unpack(name);
        archive(data);
        CommandRun verify = ledger("verify", data);

        assertThat(verify.exitCode()).as(verify.err()).isZero();
        assertThat(balances(data)).isEqualTo(balances(expected(name).get(1)));
    }

    /** Backs up the directory and returns the restored copy. Files that are not part of a backup are recreated. */
    private Path backUpAndRestore(Path data) {
        String backup = directory.resolve("backups").toString();
        Path restored = directory.resolve("restored");
        CommandRun copied = CommandRun.of("backup", backup, "--data", data.toString());
        assertThat(copied.exitCode()).as(copied.err()).isZero();
        assertThat(CommandRun.of("restore", backup, "--data", restored.toString())
                        .exitCode())
                .isZero();
        return restored;
    }

    /** A backup taken before an upgrade contains nothing that an older version would reject. */
    @ParameterizedTest
    @ValueSource(strings = {WALLET, COINBASE, MERGED})
    void preUpgradeBackupStaysReadableByOlderVersions(String name) throws IOException {
        Path data = unpack(name);
        Path restored = backUpAndRestore(data);
        Files.delete(DataDirectory.JOURNAL.in(restored).resolve("RESTORED")); // Older versions ignore this file.
        try (Stream<Path> files = Files.walk(restored)) {
            assertThat(files.filter(Files::isRegularFile)).hasSizeGreaterThan(3).allSatisfy(file -> {
                byte[] copy = Files.readAllBytes(file);
                byte[] old = Files.readAllBytes(data.resolve(restored.relativize(file)));
                assertThat(old).startsWith(copy);
            });
        }
        assertThat(balances(restored)).isEqualTo(balances(expected(name).get(1)));
    }

    /** Three blocks of its chain are another miner's, and are no part of the pool's earnings. */
    @Test
    @Tag(Tags.SLOW)
    void demoResumesFromAReleasedDirectory() throws Exception {
        Path data = unpack(WALLET);
        try (CommandThread demo = CommandThread.start(
                "demo",
                "--listen",
                "127.0.0.1:0",
                "--http",
                "off",
                "--blocks",
                "1",
                "--payout",
                DEMO_TERMS,
                "--data",
                data.toString())) {
            assertThat(demo.awaitExit()).as(demo.err()).isZero();
            assertThat(demo.err()).doesNotContain("differ from the chain");
            assertThat(demo.out().get(1))
                    .endsWith(" authority=" + expected(WALLET).get(2));
        }
        assertLedgerResumes(WALLET, data);
    }

    /** Starts from the backup of an archived journal. */
    @Test
    @Tag(Tags.SLOW)
    void mergedCoinLedgerMatchesAndResumes() throws IOException {
        Path old = unpack(MERGED);
        archive(old);
        Path data = backUpAndRestore(old);
        Map<String, List<Long>> before = balances(expected(MERGED).get(2));
        assertThat(balances(data, "--coin", "NMC")).hasSizeGreaterThan(4).isEqualTo(before);

        CommandRun demo = CommandRun.of(
                "demo",
                "--merged",
                "--listen",
                "127.0.0.1:0",
                "--http",
                "off",
                "--blocks",
                "1",
                "--payout",
                "pplns:window=2,fee=50",
                "--data",
                data.toString());

        assertThat(demo.exitCode()).as(demo.err()).isZero();
        assertLedgerResumes(MERGED, data);
        CommandRun verify = ledger("verify", data, "--coin", "NMC");
        assertThat(verify.exitCode()).as(verify.err()).isZero();
        assertNoBalanceDecreased(before, balances(data, "--coin", "NMC"));
    }

    @Test
    @Tag(Tags.SLOW)
    void federatedPoolsKeepTheirIdentity() throws IOException {
        Path data = unpack(FEDERATION);
        CommandRun key = CommandRun.of(
                "federation", "key", "--data", data.resolve("pool-1").toString());
        assertThat(key.out()).isEqualTo(expected(FEDERATION));

        CommandRun demo = CommandRun.of(
                "demo",
                "--pools",
                "2",
                "--listen",
                "127.0.0.1:0",
                "--http",
                "off",
                "--blocks",
                "1",
                "--data",
                data.toString());
        assertThat(demo.exitCode()).as(demo.err()).isZero();
        assertThat(ledger("verify", data.resolve("pool-1")).exitCode()).isZero();
    }

    @Test
    @Tag(Tags.SLOW)
    void coinbasePayoutsResumeFromAReleasedDirectory() throws Exception {
        Path data = unpack(COINBASE);
        StopSignal stop = new StopSignal();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (RegtestChain chain = RegtestChain.builder()
                        .directory(DataDirectory.CHAIN.in(data))
                        .build();
                RegtestServer node = RegtestServer.start(chain)) {
            CompletableFuture<Integer> run = CompletableFuture.supplyAsync(() -> run(data, node.url(), out, stop));
            try {
                await().atMost(TIMEOUT).until(() -> run.isDone() || lines(out).size() == 2);
                assertThat(lines(out)).hasSize(2);
                assertPoolResumes(data, port(lines(out).get(0)), port(lines(out).get(1)));
            } finally {
                stop.request();
            }
            assertThat(run.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isZero();
        }
        assertLedgerResumes(COINBASE, data);
    }

    private static int run(Path data, String node, ByteArrayOutputStream out, StopSignal stop) {
        PrintStream print = new PrintStream(out, true, StandardCharsets.UTF_8);
        CommandOutput output = new CommandOutput(print, new PrintStream(OutputStream.nullOutputStream()), false);
        String command = "run --listen 127.0.0.1:0 --http 127.0.0.1:0 --address " + BOB
                + " --payout solo:fee=4000 --node " + node + " --data";
        return new PoolMain(output, stop)
                .execute(Stream.concat(Stream.of(command.split(" ")), Stream.of(data.toString()))
                        .toArray(String[]::new));
    }

    /** Checks that the old admin key still works and that a new block reaches the ledger. */
    private static void assertPoolResumes(Path data, int stratum, int http) throws Exception {
        assertThat(asOperator(http, "GET", "bans", "").statusCode()).isEqualTo(200);
        String correction = "{\"from\":\"pool:fee\",\"to\":\"" + ALICE + "\",\"reason\":\"a present\"}";
        assertThat(asOperator(http, "POST", "ledger/correct", correction).body())
                .contains("pool:fee has 0 BTC that can be moved; 104.00030252 BTC more");
        Map<String, List<Long>> before = balances(data);
        try (StepMiner miner = new StepMiner(stratum, new Sha256dProofOfWork(), ALICE + ".rig", "NiceHash/1.0")) {
            miner.mine(1);
        }
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(300))
                .until(() -> !balances(data).equals(before));
    }

    private static List<String> lines(ByteArrayOutputStream out) {
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private static int port(String line) {
        return Integer.parseInt(line.substring(line.lastIndexOf(':') + 1));
    }

    private static HttpResponse<String> asOperator(int port, String method, String path, String body) throws Exception {
        return adminRequest(port, expected(COINBASE).get(2), method, path, body);
    }
}
