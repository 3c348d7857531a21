package io.otedama.pool.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.ledger.AccountTable;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.node.rpc.JsonRpcClient;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.node.rpc.RpcLimits;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.DataCommands;
import io.otedama.spi.BlockRecord;
import io.otedama.spi.BlockRecord.Status;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.FundsRecord;
import io.otedama.spi.OverpaymentRecord;
import io.otedama.spi.OverpaymentRecord.Timing;
import io.otedama.spi.PaymentIntentRecord;
import io.otedama.spi.PaymentIntentRecord.Input;
import io.otedama.spi.PaymentIntentRecord.Output;
import io.otedama.spi.PaymentNoteRecord;
import io.otedama.spi.RecordView;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code ledger deposit}, {@code rewards}, {@code share} and {@code confirm-new} on a stopped pool. */
class LedgerFundsCommandTest {
    private static final String ALICE = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final String BOB = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final long COIN = 100_000_000;
    private static final String OLDER = "a".repeat(64);
    private static final String NEWER = "b".repeat(64);

    @TempDir
    Path data;

    @TempDir
    Path lists;

    @BeforeEach
    void startLedger() {
        append(
                new BootRecord()
                        .encode(buffer(), 0, 1, Network.BITCOIN_REGTEST.genesis(), "rig")
                        .withNewestRules(),
                new CorrectionRecord().encode(buffer(), 0, 1, "chain", ALICE, "test"));
    }

    private static ByteBuffer buffer() {
        return ByteBuffer.allocate(1_024).order(ByteOrder.LITTLE_ENDIAN);
    }

    private void append(RecordView... records) {
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            Stream.of(records).forEach(journal::append);
            journal.flush();
        }
    }

    private void recoverRewards() {
        append(
                FundsRecord.rewardRecovered(0, Hash256.ofDisplay(OLDER), 10, 3 * COIN),
                FundsRecord.rewardRecovered(0, Hash256.ofDisplay(NEWER), 50, 3 * COIN));
    }

    /** Books a payment of Alice's balance and one coin more, made when only the older reward was mature. */
    private void bookLostPayment() {
        Hash256 txid = Hash256.ofDisplay("c".repeat(64));
        append(
                OverpaymentRecord.of(0, txid, new Timing(120, 120, 0), Map.of(ALICE, COIN)),
                new PaymentIntentRecord()
                        .encode(
                                buffer(),
                                0,
                                1,
                                txid,
                                0,
                                List.of(new Input(txid, 0)),
                                List.of(new Output(AccountTable.FIRST_MINER, 1, COIN + 1)),
                                new byte[] {1}));
    }

    private CommandRun run(String... arguments) {
        return new DataCommands(data)
                .run(Stream.concat(Stream.of("ledger"), Stream.of(arguments)).toArray(String[]::new));
    }

    private List<String> ledger(String... arguments) {
        CommandRun run = run(arguments);
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    private long payable(String account) throws IOException {
        return new ObjectMapper()
                .readTree(ledger("show", account, "--json").get(0))
                .path("payable")
                .asLong();
    }

    private String listFile(String text) throws IOException {
        return "@" + Files.writeString(lists.resolve("list.csv"), text);
    }

    @Test
    @Tag(Tags.SLOW)
    void depositIntoStoppedPoolIsComparedWithItsWallet() throws IOException {
        append(FundsRecord.rewardsChecked(0, 1));
        assertThat(run("deposit", "--amount=1", "--reason=x").err()).contains("nothing was booked", "--config");

        Path settings = lists.resolve("pool.yaml");
        String config = "--config=" + settings;
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                JsonRpcClient rpc = new JsonRpcClient(NodeEndpoint.parse(node.url()), RpcLimits.DEFAULT)) {
            Files.writeString(settings, "wallet: " + node.url() + "\npayments:\n  coldStorage: 3\n");
            rpc.call("generatetoaddress", 1, rpc.call("getnewaddress").asText());
            rpc.call("generatetoaddress", 100, BOB);
            long funds = rpc.call("getbalance").decimalValue().movePointRight(8).longValueExact();

            assertThat(run("deposit", config, "--amount=" + 51 * COIN, "--reason=x")
                            .err())
                    .contains("only 50.");
            assertThat(ledger("summary", config))
                    .anyMatch(row -> row.matches("unbooked coins +" + BigDecimal.valueOf(funds + 2, 8)));
            ledger("deposit", config, "--amount=" + funds, "--reason=x");
            assertThat(ledger("summary", config)).anyMatch(row -> row.matches("unbooked coins +0.00000002"));
            assertThat(run("deposit", config, "--amount=3", "--reason=x", "--dry-run")
                            .err())
                    .contains("only 0.00000002");
            node.failCalls("listunspent", 1, -18, "Requested wallet does not exist or is not loaded");
            assertThat(run("deposit", config, "--amount=1", "--reason=x").err()).contains("nothing was booked");
            assertThat(payable("pool:fee")).isEqualTo(funds);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void reversalInStoppedPoolAsksItsNode() throws IOException {
        Path settings = lists.resolve("pool.yaml");
        String config = "--config=" + settings;
        RegtestChain chain = RegtestChain.builder().build();
        try (RegtestServer node = RegtestServer.start(chain)) {
            Files.writeString(settings, "nodes: [" + node.url() + "]\n");
            String block = chain.mineBlock().hash().toString();
            append(new ConfigRecord().encode(buffer(), 0, "pplns", "", 0, 0, ""));
            for (Status status : List.of(Status.FOUND, Status.IN_CHAIN, Status.MATURE, Status.LOST)) {
                append(new BlockRecord().encode(buffer(), 0, status, 1, Hash256.ofDisplay(block), 1, 1, 1, COIN, 0));
            }

            assertThat(run("reverse", block, config, "--reason=x").err()).contains("in the node's best chain");
            assertThat(run("reverse", block, config, "--reason=x", "--dry-run").err())
                    .contains("in the node's best chain");
            assertThat(run("reverse", block, "--reason=x", "--dry-run").err()).contains("no node is asked");

            chain.reorg(1);
            assertThat(ledger("reverse", block, config, "--reason=x").get(0)).startsWith("reversal: ");
        }
    }

    @Test
    void depositIsBookedOncePerReference() throws IOException {
        assertThat(ledger("deposit", "--amount", "5", "--reason", "own coins", "--dry-run"))
                .containsExactly("deposit: account=pool:fee amount=5 balance=5 record=none");
        for (int i = 0; i < 2; i++) {
            assertThat(ledger("deposit", "--to", "pool:reserve", "--amount", "7", "--reason", "x", "--reference", "k"))
                    .containsExactly("deposit: account=pool:reserve amount=7 balance=7 record=3");
        }
        CommandRun toMiner = run("deposit", "--to", ALICE, "--amount", "5", "--reason", "own coins");

        assertThat(toMiner.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(toMiner.err()).contains("--to");
        assertThat(payable("pool:fee")).isZero();
        assertThat(payable("pool:reserve")).isEqualTo(7);
    }

    @Test
    void rewardsAreListedUntilTheyAreShared() throws IOException {
        recoverRewards();
        append(new ConfigRecord().encode(buffer(), 0, "pps", "", 0, 0, ""));
        assertThat(ledger("rewards").get(0)).isEqualTo("rewards: blocks=2 unassigned=600000000");

        ledger("share", "--block", OLDER, "--write-off", "--reason", "no records");
        assertThat(ledger("rewards")).contains(OLDER + "      10  3.00000000  no", NEWER + "      50  3.00000000  yes");
        ledger("share", "--by-scheme", "--reason", "restore");

        assertThat(ledger("rewards").get(0)).isEqualTo("rewards: blocks=2 unassigned=0");
        assertThat(payable("pool:fee")).isEqualTo(3 * COIN);
        assertThat(payable("pool:reserve")).isEqualTo(3 * COIN);
        assertThat(run("share", "--by-scheme", "--reason", "again").err()).contains("no reward is unassigned");
        ledger("verify");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALICE=1.5\nBOB=0.25",
                "\ufeffaccount,amount,note\r\n ALICE , 1.5 ,x\r\n\"BOB\",0.25,y\r\n\r\n",
                "# from the mirror\nALICE;1,5\nBOB;0,25\ntotal;1,75\n"
            })
    void listIsReadAsPeopleSaveIt(String text) throws IOException {
        recoverRewards();

        ledger("share", "--block", OLDER, listFile(withAddresses(text)), "--reason", "list");

        assertThat(payable(ALICE)).isEqualTo(150_000_001);
        assertThat(payable(BOB)).isEqualTo(25_000_000);
        assertThat(payable("pool:fee")).isEqualTo(125_000_000);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALICE=1",
                "UPPERCASE=1",
                "BOB=-1",
                "BOB=0.000000001",
                "BOB=",
                "BOB=2.5",
                "nobody=1",
                "pool:fee=1"
            })
    void listWithOneBadRowBooksNothing(String row) throws IOException {
        recoverRewards();

        CommandRun run = run("share", "--block", OLDER, listFile(withAddresses("ALICE=1\n" + row)), "--reason", "list");

        assertThat(run.exitCode()).isNotZero();
        assertThat(payable(AccountTable.UNASSIGNED)).isEqualTo(6 * COIN);
    }

    private static String withAddresses(String text) {
        return text.replace("ALICE", ALICE).replace("BOB", BOB).replace("UPPERCASE", ALICE.toUpperCase(Locale.ROOT));
    }

    @Test
    void statementShowsSharedRewardAsOperatorsCorrection() {
        recoverRewards();

        ledger("share", "--block", OLDER, BOB + "=2", "--reason", "lost block");

        assertThat(ledger("statement", BOB).get(1)).contains("2.00000000", "Correction by the operator: lost block");
    }

    @Test
    void listIsOffsetOnlyAgainstPaymentsThatCouldSpendTheReward() throws IOException {
        recoverRewards();
        bookLostPayment();
        long before = payable(ALICE);

        ledger("share", "--block", NEWER, ALICE + "=2", "--reason", "not paid yet");
        assertThat(payable(ALICE)).isEqualTo(before + 2 * COIN);

        ledger("share", "--block", OLDER, ALICE + "=1", "--reason", "paid");
        assertThat(payable(ALICE)).isEqualTo(before + 2 * COIN);
    }

    @Test
    void shareReportsWhatWasAlreadyPaid() {
        recoverRewards();
        bookLostPayment();

        assertThat(ledger("share", "--block", OLDER, ALICE + "=3", "--reason", "list", "--dry-run"))
                .contains("share: blocks=1 amount=300000000 accounts=1 record=none alreadyPaid=100000000");
        assertThat(ledger("share", "--block", OLDER, ALICE + "=3", "--reason", "list"))
                .contains("share: blocks=1 amount=300000000 accounts=1 record=7 alreadyPaid=100000000");
    }

    @Test
    void restoredLedgerWithoutRewardsAsksForItsPaymentsFirst() {
        append(PaymentNoteRecord.restored(0));

        assertThat(run("share", "--write-off", "--reason", "restore").err()).contains("ledger reconcile");
    }

    @Test
    void newLedgerIsConfirmedOnlyWhileItIsInDoubt() {
        assertThat(ledger("confirm-new")).containsExactly("confirm-new: record=none");
        append(FundsRecord.earlierLedger(0, "payment " + OLDER));

        assertThat(ledger("confirm-new")).containsExactly("confirm-new: record=4");
        assertThat(ledger("confirm-new")).containsExactly("confirm-new: record=none");
    }
}
