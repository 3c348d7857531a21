package io.otedama.pool.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.Pool;
import io.otedama.chain.Hash256;
import io.otedama.ledger.AccountTable;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.RegtestPool;
import io.otedama.pool.testkit.StepMiner;
import io.otedama.pow.Sha256dProofOfWork;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.SnapshotRecord;
import io.otedama.spi.SplitRecord;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.storage.snapshot.FileLedgerStore;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.testkit.Tags;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ledger as the {@code ledger} commands report it. */
@Tag(Tags.SLOW)
class LedgerCommandIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int MATURITY = 2;
    private static final int BLOCKS = 5;

    /** The offset in the serialised ledger, after the format and the sequence number. */
    private static final int BOOT_NUMBER_OFFSET = 12;

    private static final String HEIGHT = Integer.toString(BLOCKS);
    private static final String POOL = "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn";
    private static final String ALICE = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final String BOB = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    @TempDir
    Path data;

    private Hash256 lastBlockHash = Hash256.ZERO;
    private long earned;

    /** Has Alice mine some blocks for a pool with a one percent fee. */
    @BeforeEach
    void mine() throws Exception {
        RegtestChain chain = RegtestChain.builder().coinbaseMaturity(MATURITY).build();
        StratumServer stratum = new StratumServer(StratumConfig.builder()
                .listen(new InetSocketAddress("127.0.0.1", 0))
                .build());
        try (RegtestServer node = RegtestServer.start(chain);
                Pool pool = RegtestPool.builder(node.url(), POOL, stratum)
                        .maturity(MATURITY + 1)
                        .journal(FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults()))
                        .ledgerStore(snapshots())
                        .payout(PayoutTerms.parse("prop:fee=100"))
                        .build()) {
            pool.start();
            try (StepMiner miner = new StepMiner(
                    stratum.localAddress().getPort(), new Sha256dProofOfWork(), ALICE + ".rig", "step/1.0")) {
                miner.mine(BLOCKS);
            }
            await().atMost(TIMEOUT).until(() -> count(pool, Status.MATURE) == BLOCKS - MATURITY);
            await().atMost(TIMEOUT).until(() -> count(pool, Status.IN_CHAIN) == MATURITY);
            lastBlockHash = chain.blockAt(BLOCKS).orElseThrow().hash();
            earned = pool.snapshot().earned();
        }
    }

    private static long count(Pool pool, Status status) {
        return pool.snapshot().blocks().stream()
                .filter(block -> block.status() == status)
                .count();
    }

    private LedgerStore snapshots() {
        return FileLedgerStore.open(DataDirectory.SNAPSHOTS.in(data));
    }

    @Test
    void verifyAlsoComparesSnapshotFiles() throws Exception {
        long sequence = snapshots().sequences().get(0);
        assertThat(ledger("verify").out().get(0)).contains(" snapshots=1 ");
        assertThat(json(ledger("verify", "--json")).path("snapshots").get(0).asLong())
                .isEqualTo(sequence);

        LedgerSnapshot snapshot = snapshots().load(sequence);
        byte[] other = snapshot.state().clone();
        other[BOOT_NUMBER_OFFSET] ^= 1;
        snapshots()
                .save(new LedgerSnapshot(
                        sequence,
                        snapshot.format(),
                        snapshot.poolName(),
                        snapshot.genesis(),
                        LedgerSnapshot.digest(other),
                        snapshot.replayFrom(),
                        snapshot.retainFrom(),
                        other));
        CommandRun verify = ledger("verify");
        assertThat(verify.exitCode()).isEqualTo(ExitCode.LEDGER_MISMATCH);
        assertThat(verify.out().get(0))
                .startsWith("ledger: differs the snapshot of record " + sequence)
                .contains("first at byte " + BOOT_NUMBER_OFFSET);
    }

    @Test
    void corruptSnapshotIsUnreadableButLedgerStillVerifies() throws Exception {
        JournalCommandIT.corrupt(DataDirectory.SNAPSHOTS
                .in(data)
                .resolve(String.format("%020d.snap", snapshots().sequences().get(0))));
        CommandRun verify = ledger("verify");

        assertThat(verify.exitCode()).isEqualTo(ExitCode.UNREADABLE);
        assertThat(verify.out().get(0)).startsWith("ledger: equal ").contains(" snapshots=0 ");
        assertThat(verify.err()).contains("is damaged");
        assertThat(json(ledger("verify", "--json")).path("unreadable")).hasSize(1);
        assertThat(ledger("show").exitCode()).isZero();
    }

    @Test
    void reportsSnapshotBeyondEndOfJournal() throws Exception {
        LedgerSnapshot snapshot = snapshots().load(snapshots().sequences().get(0));
        long newer = snapshot.sequence() + 1_000;
        snapshots()
                .save(new LedgerSnapshot(
                        newer,
                        snapshot.format(),
                        snapshot.poolName(),
                        snapshot.genesis(),
                        snapshot.digest(),
                        snapshot.replayFrom(),
                        snapshot.retainFrom(),
                        snapshot.state()));
        CommandRun verify = ledger("verify");
        assertThat(verify.exitCode()).isEqualTo(ExitCode.LEDGER_MISMATCH);
        assertThat(verify.out().get(0)).contains("snapshot of record " + newer, "the journal ends at record ");
    }

    @Test
    void ledgerOfIntactJournalVerifies() throws Exception {
        CommandRun verify = ledger("verify");

        assertThat(verify.exitCode()).as(verify.err()).isZero();
        assertThat(verify.out()).hasSize(1).first().asString().startsWith("ledger: equal sequence=");
        JsonNode json = json(ledger("verify", "--json"));
        assertThat(json.path("equal").asBoolean()).isTrue();
        assertThat(json.path("blocks").asInt()).isEqualTo(BLOCKS);
    }

    @Test
    void mismatchingSnapshotRecordIsReportedAsDifference() throws Exception {
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            ByteBuffer bytes = ByteBuffer.allocate(SnapshotRecord.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            journal.append(new SnapshotRecord().encode(bytes, 0, journal.durableSequence(), Hash256.ZERO));
            journal.flush();
        }
        CommandRun verify = ledger("verify");

        assertThat(verify.exitCode()).isEqualTo(ExitCode.LEDGER_MISMATCH);
        assertThat(verify.out()).hasSize(1).first().asString().startsWith("ledger: differs record ");
        assertThat(json(ledger("verify", "--json")).path("equal").asBoolean()).isFalse();
        assertThat(ledger("show").exitCode()).isEqualTo(ExitCode.LEDGER_MISMATCH);
    }

    @Test
    void corruptJournalIsUnreadable() throws Exception {
        String inspect =
                JournalCommandTest.journal("inspect", data, "--json").out().get(0);
        JournalCommandIT.corrupt(Path.of(
                JSON.readTree(inspect).path("segments").get(0).path("file").asText()));
        for (String command : List.of("verify", "show")) {
            CommandRun run = ledger(command);
            assertThat(run.exitCode()).isEqualTo(ExitCode.UNREADABLE);
            assertThat(run.out()).isEmpty();
            assertThat(run.err()).contains("is damaged at offset").doesNotContain("\tat ");
        }
    }

    @Test
    void showsSingleAddressInBaseUnits() throws Exception {
        JsonNode alice = json(ledger("show", ALICE, "--json"));
        JsonNode fee = json(ledger("show", "pool:fee", "--json"));

        assertThat(json(ledger("show", ALICE.toUpperCase(Locale.ROOT), "--json")))
                .isEqualTo(alice);
        assertThat(fieldNames(alice)).containsExactly("address", "unit", "immature", "payable", "paid", "sequence");
        assertThat(alice.path("unit").asText()).isEqualTo("satoshi");
        assertThat(alice.path("immature").asLong()).isPositive();
        assertThat(alice.path("payable").asLong()).isPositive();
        assertThat(sum(alice) + sum(fee)).isEqualTo(earned);
        assertThat(ledger("show").out()).anyMatch(line -> line.startsWith(ALICE + " "));
    }

    @Test
    void coinbasePaymentBeyondBalanceIsShownAsAdvance() throws Exception {
        long payable = json(ledger("show", ALICE, "--json")).path("payable").asLong();
        int[] alice = {AccountTable.FIRST_MINER};
        long[] carried = {payable + 700};
        ByteBuffer bytes = ByteBuffer.allocate(256).order(ByteOrder.LITTLE_ENDIAN);
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            journal.append(new SplitRecord().encode(bytes, 0, 1, 0, carried[0], 0, alice, carried, carried));
            journal.append(new BlockRecord().encode(bytes, 0, Status.MATURE, BLOCKS + 1, Hash256.ZERO, 1, 1, 0, 0, 1));
            journal.flush();
        }

        assertThat(json(ledger("show", ALICE, "--json")).path("advance").asLong())
                .isEqualTo(700);
        assertThat(ledger("show").err()).contains(ALICE, "advance", "0.00000700");
    }

    @Test
    void unknownAddressHasZeroBalance() throws Exception {
        CommandRun show = ledger("show", BOB, "--json");

        assertThat(show.exitCode()).isZero();
        assertThat(show.err()).contains("there is no account " + BOB);
        assertThat(sum(json(show))).isZero();
        assertThat(fieldNames(json(show))).hasSize(6);
    }

    @Test
    void explainsBlockByHashOrHeight() throws Exception {
        JsonNode byHash = json(ledger("explain", lastBlockHash.toString(), "--json"));
        JsonNode byHeight = json(ledger("explain", HEIGHT, "--json"));

        assertThat(byHeight).isEqualTo(byHash);
        assertThat(byHash.path("finder").asText()).isEqualTo(ALICE);
        long shared = 0;
        for (JsonNode line : byHash.path("lines")) {
            shared += line.path("owed").asLong() + line.path("direct").asLong();
        }
        assertThat(shared).isEqualTo(byHash.path("value").asLong());
        // Every share of this miner is a block, so each round has one share.
        assertThat(byHash.path("firstShare").asLong())
                .isPositive()
                .isEqualTo(byHash.path("lastShare").asLong());
        assertThat(json(ledger("explain", HEIGHT, ALICE, "--json"))
                        .path("lines")
                        .get(0)
                        .path("shares")
                        .asInt())
                .isEqualTo(1);
        assertThat(json(ledger("explain", HEIGHT, ALICE, "--json")).path("lines"))
                .hasSize(1);
        assertThat(ledger("explain", HEIGHT).out())
                .anyMatch(line -> line.startsWith(ALICE))
                .anyMatch(line -> line.startsWith("pool:fee"));
    }

    @Test
    void explainRejectsBlockNotFoundByThisPool() {
        CommandRun explain = ledger("explain", "999");

        assertThat(explain.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(explain.err()).contains("BLOCK: 999 is not a block of this pool");
    }

    private static long sum(JsonNode account) {
        return account.path("immature").asLong()
                + account.path("payable").asLong()
                + account.path("paid").asLong();
    }

    private static List<String> fieldNames(JsonNode object) {
        List<String> names = new ArrayList<>();
        object.fieldNames().forEachRemaining(names::add);
        return names;
    }

    private static JsonNode json(CommandRun run) throws Exception {
        assertThat(run.out()).as(run.err()).hasSize(1);
        return JSON.readTree(run.out().get(0));
    }

    private CommandRun ledger(String command, String... options) {
        List<String> args = new ArrayList<>(List.of("ledger", command, "--data", data.toString()));
        args.addAll(Arrays.asList(options));
        return CommandRun.of(args.toArray(String[]::new));
    }
}
