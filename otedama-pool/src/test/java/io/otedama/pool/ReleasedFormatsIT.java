package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.internal.Directories;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.Statement;
import io.otedama.spi.TargetRecord;
import io.otedama.storage.jdbc.SqliteStore;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.HttpReceiver;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests archives, backups and cluster files written by a released version, and that a downgrade is rejected. */
@Timeout(300)
@Tag(Tags.SLOW)
class ReleasedFormatsIT extends ReleasedDirectories {
    @ParameterizedTest
    @ValueSource(strings = {"plain", "encrypted"})
    void restoresBackupOfAReleasedVersion(String kind) throws IOException {
        Path backups = unpack(BACKUPS);
        Path data = directory.resolve("restored");
        List<String> command =
                new ArrayList<>(List.of("restore", backups.resolve(kind).toString(), "--data", data.toString()));
        if (kind.equals("encrypted")) {
            command.addAll(List.of("--key", backups.resolve("backup.key").toString()));
        }
        CommandRun restore = CommandRun.of(command.toArray(String[]::new));

        assertThat(restore.exitCode()).as(restore.err()).isZero();
        assertThat(ledger("verify", data).out().get(0))
                .isEqualTo(expected(ARCHIVE).get(0).replaceFirst(" store=.*", ""));
        assertThat(balances(data, "--coin", "NMC"))
                .isEqualTo(balances(expected(ARCHIVE).get(2)));
    }

    /** Every released version first reads the header of each segment, and rejects a format version above 2. */
    @ParameterizedTest
    @ValueSource(strings = {WALLET, MERGED, ARCHIVE})
    void firstNewRecordGoesIntoASegmentThatOlderVersionsReject(String name) throws IOException {
        Path journal = DataDirectory.JOURNAL.in(unpack(name));
        try (FileJournal writer = FileJournal.open(journal, JournalConfig.defaults())) {
            ByteBuffer bytes = ByteBuffer.allocate(TargetRecord.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            long first = writer.append(new TargetRecord().encode(bytes, 1_790_000_000_000L, 0x207fffff));
            writer.flush();

            // Reads the segment while it is still open, as a kill would leave it.
            Path segment = journal.resolve("%020d.seg".formatted(first));
            assertThat(ByteBuffer.wrap(Files.readAllBytes(segment))
                            .order(ByteOrder.LITTLE_ENDIAN)
                            .getInt(8))
                    .isGreaterThan(2);
        }
    }

    @Test
    void archivedPoolResumesWithBothCoinsAndItsKeys() throws Exception {
        Path data = unpack(ARCHIVE);
        Map<String, List<Long>> before = balances(expected(ARCHIVE).get(2));
        assertThat(balances(data, "--coin", "NMC")).hasSizeGreaterThan(4).isEqualTo(before);
        int http = FreePort.find();
        String command =
                "demo --merged --miners 0 --listen 127.0.0.1:0 --payout pplns:window=2,fee=50 --http 127.0.0.1:" + http
                        + " --data";
        try (CommandThread demo =
                CommandThread.start(Stream.concat(Stream.of(command.split(" ")), Stream.of(data.toString()))
                        .toArray(String[]::new))) {
            assertThat(demo.awaitPort()).isPositive();
            await().ignoreExceptions()
                    .untilAsserted(() -> assertThat(
                                    adminRequest(http, expected(ARCHIVE).get(3), "GET", "keys", "")
                                            .body())
                            .contains("first admin key"));
        }
        CommandRun verify = ledger("verify", data);
        assertThat(verify.exitCode()).as(verify.err()).isZero();
        assertThat(verify.out())
                .hasSize(2)
                .doesNotContain(expected(ARCHIVE).get(0))
                .allMatch(line -> line.contains(" store="));
        assertNoBalanceDecreased(balances(expected(ARCHIVE).get(1)), balances(data));
        assertNoBalanceDecreased(before, balances(data, "--coin", "NMC"));
    }

    /** Its snapshot, stores and open payments are in the formats of 9c9551ab. */
    @Test
    void aPoolThatWasKilledResumesWithBothCoins() throws IOException {
        Path data = unpack(KILLED);
        Map<String, List<Long>> merged = balances(expected(KILLED).get(2));
        assertThat(balances(data, "--coin", "NMC")).isEqualTo(merged);
        // The old store has no statement lines, so the command falls back to the journal.
        assertThatStatementsAddUp(data);

        String command = "demo --merged --blocks 1 --listen 127.0.0.1:0 --http off --payout pps:fee=200 --data";
        CommandRun demo = CommandRun.of(Stream.concat(Stream.of(command.split(" ")), Stream.of(data.toString()))
                .toArray(String[]::new));

        assertThat(demo.exitCode()).as(demo.err()).isZero();
        assertLedgerResumes(KILLED, data);
        assertNoBalanceDecreased(merged, balances(data, "--coin", "NMC"));
        assertThatStatementsAddUp(data);
        assertThatStatementsAddUp(data, "--coin", "NMC");
        try (SqliteStore migrated = SqliteStore.openSnapshot(DataDirectory.STORE.in(data))) {
            Statement all =
                    migrated.statement("pool:reserve", 0, Long.MAX_VALUE).orElseThrow();
            assertThat(all.complete()).as("the store was rebuilt").isTrue();
            assertThat(all.opening()).isZero();
            assertThat(all.closing())
                    .isEqualTo(balances(data)
                            .getOrDefault("pool:reserve", List.of())
                            .get(1));
        }
    }

    private static void assertThatStatementsAddUp(Path data, String... coin) throws IOException {
        List<Map.Entry<String, List<Long>>> accounts =
                List.copyOf(balances(data, coin).entrySet());
        for (Map.Entry<String, List<Long>> account : List.of(accounts.get(0), accounts.get(accounts.size() - 1))) {
            String[] options = Stream.concat(Stream.of(account.getKey(), "--json"), Stream.of(coin))
                    .toArray(String[]::new);
            var statement =
                    JSON.readTree(ledger("statement", data, options).out().get(0));
            assertThat(statement.path("complete").asBoolean()).isTrue();
            assertThat(statement.path("opening").asLong()).isZero();
            assertThat(statement.path("closing").asLong())
                    .isEqualTo(account.getValue().get(1));
        }
    }

    /** Appends the block as that version would have reported it to a leader with a different payout scheme. */
    @Test
    void verifyReportsBlockDistributedAtTheWrongJournalPosition() throws IOException {
        Path data = unpack(CLUSTER).resolve("b");
        Hash256 late = Hash256.ofDisplay("000054e772b530de8ab7e45fa8d881c30b9aab3eda72978203643e9e72a49290");
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            ByteBuffer bytes = ByteBuffer.allocate(1_024).order(ByteOrder.LITTLE_ENDIAN);
            journal.append(new BootRecord()
                    .encode(bytes, 1, Long.MAX_VALUE, Network.BITCOIN_REGTEST.id(), "Otedama")
                    .withRules(3));
            journal.append(new ConfigRecord().encodeKeeping(bytes, 1, "prop", "", 5_000, 0, ""));
            journal.append(new BlockRecord().encode(bytes, 1, Status.FOUND, 3, late, 33_308, 1, 0, 5_000_014_000L, 0));
            journal.flush();
        }
        CommandRun verify = ledger("verify", data);

        assertThat(verify.exitCode()).as(verify.err()).isZero();
        assertThat(verify.out()).hasSize(2).endsWith("late: block=" + late + " height=3 record=23 fault=wrong-moment");
        assertThat(JSON.readTree(ledger("verify", data, "--json").out().get(0))
                        .at("/late/0/block")
                        .asText())
                .isEqualTo(late.toString());
    }

    /**
     * The surviving node continues alone, as the manual describes. The round of its last block has six shares from
     * Alice and two from Bob.
     */
    @Test
    void recoversBlockAndNotificationsLeftByTheFormerLeader() throws Exception {
        Path cluster = unpack(CLUSTER);
        Path data = cluster.resolve("a");
        assertThat(ledger("verify", data).out())
                .containsExactly(expected(CLUSTER).get(0));
        assertThat(balances(cluster.resolve("b")))
                .isEqualTo(balances(expected(CLUSTER).get(1)));
        Directories.delete(DataDirectory.REPLICA.in(data));
        try (RegtestChain chain = RegtestChain.builder()
                        .bits(0x1e7fffff)
                        .seed(7)
                        .directory(cluster.resolve("chain"))
                        .build();
                RegtestServer node = RegtestServer.start(chain);
                HttpReceiver webhook = new HttpReceiver()) {
            readdress(DataDirectory.NEWS.in(data), webhook.url());
            Path settings = Files.writeString(
                    cluster.resolve("pool.yaml"), """
                    nodes: %s
                    address: %s
                    payout: prop:fee=5000
                    data: %s
                    listen: 127.0.0.1:0
                    http: off
                    notify: [{ to: "%s" }]
                    """.formatted(node.url(), ALICE, data, webhook.url()));
            try (CommandThread pool = CommandThread.start("run", "--config", settings.toString())) {
                assertThat(pool.awaitPort()).isPositive();
                await().pollInterval(Duration.ofMillis(300))
                        .until(() -> sum(balances(data).get(BOB)) > 0);
                await().until(() ->
                        webhook.posts().stream().anyMatch(post -> post.body().contains("block 2, worth")));
            }
        }
        assertThat(sum(balances(data).get(BOB))).isEqualTo(5_000_014_000L / 4);
        assertThat(ledger("verify", data).out()).singleElement().asString().startsWith("ledger: equal");
    }

    /** The notification file identifies its receiver by the hash of its URL, which now has a different port. */
    private static void readdress(Path notificationFile, String url) throws IOException {
        Files.writeString(
                notificationFile,
                Files.readString(notificationFile).replace("9e3fb04c", Integer.toHexString(url.hashCode())));
    }
}
