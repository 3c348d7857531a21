package io.otedama.pool.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Address;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Hex;
import io.otedama.chain.Network;
import io.otedama.chain.ShareTarget;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.MergedRecord;
import io.otedama.spi.RecordView;
import io.otedama.spi.RegionBatchRecord;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.SnapshotRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.storage.jdbc.SqliteStore;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.testkit.PlainJob;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The {@code ledger} commands for merge-mined coins. */
class MergedLedgerCommandTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Hash256 BLOCK = Hash256.ofDisplay("22".repeat(Hash256.BYTES));
    private static final int BITS = 0x207fffff;

    @TempDir
    Path directory;

    private static ByteBuffer bytes() {
        return ByteBuffer.allocate(1_024).order(ByteOrder.LITTLE_ENDIAN);
    }

    private void append(RecordView... records) {
        try (FileJournal journal = FileJournal.open(directory.resolve("journal"), JournalConfig.defaults())) {
            Stream.of(records).forEach(journal::append);
            journal.flush();
        }
    }

    private static RecordView merged(RecordView record) {
        return MergedRecord.of("namecoin", record);
    }

    @BeforeEach
    void mineABlock() {
        append(
                new BootRecord().encode(bytes(), 1, 1, Network.BITCOIN_REGTEST.genesis(), "test"),
                merged(new ConfigRecord().encodeKeeping(bytes(), 1, "prop", "", 100, 0, "")),
                new JobRecord().encode(bytes(), 1, new PlainJob(1, Hash256.ZERO, BITS), 50, 50, 0),
                new WorkerRecord().encode(bytes(), 1, 1, "alice.rig.NMC=N1", "alice"),
                new ShareRecord()
                        .encode(bytes(), 1, 1, 1, 0, new byte[Hash256.BYTES], ShareTarget.of(Difficulty.MIN, 1), BITS),
                merged(new BlockRecord().encode(bytes(), 1, Status.IN_CHAIN, 7, BLOCK, 1, 1, 1, 1_000, 0)));
    }

    private CommandRun ledger(String command, String... options) {
        return CommandRun.of(
                Stream.concat(Stream.of("ledger", command, "--data", directory.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static JsonNode json(CommandRun run) throws Exception {
        assertThat(run.out()).as(run.err()).hasSize(1);
        return JSON.readTree(run.out().get(0));
    }

    @Test
    void explainsBlockOfMergedCoin() throws Exception {
        JsonNode explanation = json(ledger("explain", "7", "N1", "--coin", "namecoin", "--json"));
        assertThat(explanation.path("value").asLong()).isEqualTo(1_000);
        assertThat(explanation.path("lines")).hasSize(1);
        assertThat(explanation.path("lines").get(0).path("owed").asLong()).isEqualTo(990);
        assertThat(json(ledger("show", "N1", "--coin", "nmc", "--json"))
                        .path("immature")
                        .asLong())
                .isEqualTo(990);
        assertThat(ledger("explain", "7").err()).contains("7 is not a block of this pool");
        assertThat(ledger("explain", "7", "--coin", "BTC").err())
                .as("the pool's own coin has a name, too")
                .contains("7 is not a block of this pool");
        assertThat(ledger("show", "--coin", "").exitCode())
                .as("a script's empty variable means no coin")
                .isEqualTo(ExitCode.CONFIGURATION);
        CommandRun unknown = ledger("explain", "7", "--coin", "bitcoin");
        assertThat(unknown.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(unknown.err())
                .contains("this pool has never merge-mined 'bitcoin'. Use one of NMC, or leave it out");
    }

    @Test
    void rewardOfMergedCoinWaitsForRegionalServers() {
        append(
                new BootRecord()
                        .encode(bytes(), 2, 2, Network.BITCOIN_REGTEST.genesis(), "test")
                        .withNewestRules(),
                RegionBatchRecord.of(2, new RegionBatchRecord.Origin("eu", 1, 2, 2), 1, 0, List.of()),
                merged(FundsRecord.rewardRecovered(3, Hash256.ofDisplay("33".repeat(Hash256.BYTES)), 5, 1_000)));
        Network namecoin = Network.named("namecoin").orElseThrow();
        String miner = Address.ofScript(Hex.decode("76a914" + "22".repeat(20) + "88ac"), namecoin)
                .orElseThrow()
                .canonical();
        String[] share = {miner + "=0.00001", "--reason", "lost", "--coin", "nmc"};
        assertThat(ledger("share", share).err()).contains("regional server eu");

        CommandRun.of("regions", "accept-loss", "eu", "--data", directory.toString());

        CommandRun shared = ledger("share", share);
        assertThat(shared.exitCode()).as(shared.err()).isZero();
    }

    @Test
    void verifiesEveryCoin() throws Exception {
        CommandRun all = ledger("verify");
        assertThat(all.exitCode()).as(all.err()).isZero();
        assertThat(all.out()).hasSize(2);
        assertThat(all.out().get(0)).startsWith("ledger: equal sequence=6 accounts=5 shares=1 blocks=0 snapshots=0 ");
        String ledger = " sequence=6 accounts=5 shares=1 blocks=1 snapshots=0 digest=";
        assertThat(all.out().get(1)).startsWith("merged: equal chain=namecoin" + ledger);
        assertThat(ledger("verify", "--coin", "namecoin").out())
                .containsExactly(all.out().get(1).replace("merged: equal chain=namecoin", "ledger: equal"));
        JsonNode json = json(ledger("verify", "--json"));
        assertThat(json.path("merged").get(0).path("chain").asText()).isEqualTo("namecoin");
        assertThat(json.path("merged").get(0).path("equal").asBoolean()).isTrue();
    }

    @Test
    void reportsWhichCoinDiffers() throws Exception {
        append(merged(new SnapshotRecord().encode(bytes(), 1, 6, Hash256.ZERO)));
        CommandRun all = ledger("verify");
        assertThat(all.exitCode()).isEqualTo(ExitCode.LEDGER_MISMATCH);
        assertThat(all.out().get(0)).startsWith("ledger: equal ");
        String difference = "record 7 stores a ledger digest that differs from the replayed ledger at record 6";
        assertThat(all.out().get(1)).isEqualTo("merged: differs chain=namecoin " + difference);
        assertThat(ledger("verify", "--coin", "NMC").out()).isEqualTo(List.of("ledger: differs " + difference));
    }

    @Test
    void storeOfMergedCoinIsRebuiltAndVerified() throws Exception {
        Path file = directory.resolve("store-namecoin.db");
        SqliteStore.open(file).close();
        CommandRun rebuild = CommandRun.of("store", "rebuild", "--data", directory.toString());
        assertThat(rebuild.out()).as(rebuild.err()).containsExactly("store: sequence=6");
        assertThat(ledger("verify").out()).hasSize(2).allMatch(line -> line.endsWith(" store=6"));
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement change = connection.createStatement()) {
            change.executeUpdate("UPDATE account SET immature = 1 WHERE name = 'N1'");
        }
        CommandRun verify = ledger("verify");
        assertThat(verify.exitCode()).isEqualTo(ExitCode.LEDGER_MISMATCH);
        assertThat(verify.out().get(1)).startsWith("merged: differs chain=namecoin store account N1: ");
    }

    @Test
    void reportsMergedCoinWithUnknownChain() {
        append(MergedRecord.of("gone", new ConfigRecord().encodeKeeping(bytes(), 1, "prop", "", 0, 0, "")));
        CommandRun all = ledger("verify");
        assertThat(all.exitCode()).isEqualTo(ExitCode.UNREADABLE);
        assertThat(all.out()).hasSize(2);
        assertThat(all.err()).contains("the ledger of gone cannot be recomputed");
    }
}
