package io.otedama.pool.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.Withdrawal;
import io.otedama.activity.ActivityLog;
import io.otedama.activity.Actor;
import io.otedama.activity.Position;
import io.otedama.chain.Network;
import io.otedama.gateway.http.HttpLimits;
import io.otedama.internal.LittleEndian;
import io.otedama.internal.SafeClose;
import io.otedama.internal.Threads;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.operator.OperatorAction;
import io.otedama.operator.WithdrawalAction;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.request.RequestCodec.Request;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.DataCommands;
import io.otedama.spi.BootRecord;
import io.otedama.spi.CorrectionRecord;
import io.otedama.spi.PoolClock;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that change a ledger, run against the data directory of a running pool. */
@Tag(Tags.SLOW)
class RunningPoolCommandsIT {
    private static final Network CHAIN = Network.BITCOIN_REGTEST;
    private static final String POOL_ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String ALICE = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final String TXID = "1f".repeat(32);
    private static final OperatorAction<Withdrawal.Report> WITHDRAWAL =
            new WithdrawalAction(new Withdrawal("pool:fee", 100, "rent"));

    @TempDir
    Path directory;

    private Path data;
    private DataCommands commands;
    private RegtestServer node;

    /** Alice is owed 1.5 coins, and the pool has earned as much. */
    @BeforeEach
    void createLedger() throws IOException {
        data = directory.resolve("data");
        commands = new DataCommands(data);
        node = RegtestServer.start(RegtestChain.builder().build());
        ByteBuffer bytes = LittleEndian.bytes(1_024);
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            journal.append(new BootRecord().encode(bytes, 0, 1, CHAIN.genesis(), "otedama"));
            for (String account : List.of(ALICE, "pool:fee")) {
                journal.append(new CorrectionRecord().encode(bytes, 0, 150_000_000, "chain", account, "test"));
            }
            journal.flush();
        }
    }

    @AfterEach
    void stopNode() {
        node.close();
    }

    private CommandThread startPool(String moreSettings) throws Exception {
        return start("manualPayments: true\n" + moreSettings);
    }

    private CommandThread startPoolWithWallet() throws Exception {
        return start("wallet: " + node.url() + "\npayments: {interval: 0}\n");
    }

    private CommandThread start(String moreSettings) throws Exception {
        String settings = """
                nodes: %s
                address: %s
                data: %s
                payout: prop
                listen: 127.0.0.1:0
                http: off
                """.formatted(node.url(), POOL_ADDRESS, data);
        Path file = Files.writeString(directory.resolve("pool.yaml"), settings + moreSettings);
        CommandThread pool = CommandThread.start("run", "--config", file.toString());
        return SafeClose.onFailure(pool, () -> {
            pool.awaitPort();
            return pool;
        });
    }

    private long payable(String account) throws IOException {
        CommandRun show = commands.run("ledger", "show", account, "--json");
        return new ObjectMapper().readTree(show.out().get(0)).path("payable").asLong();
    }

    @ParameterizedTest(name = "cluster leader: {0}")
    @ValueSource(booleans = {false, true})
    void payoutPaidRecordsTransactionOnce(boolean isCluster) throws Exception {
        String replica = "";
        if (isCluster) {
            assertThat(commands.run("replica", "found").exitCode()).isZero();
            replica = "replica: { name: a, members: [a@127.0.0.1:" + FreePort.find() + "] }\n";
        }
        try (CommandThread pool = startPool(replica)) {
            assertThat(pool.out().contains("replica: a leads")).isEqualTo(isCluster);

            CommandRun paid = commands.run("payout", "paid", TXID, ALICE + "=0.5", "--deducted-fee=0.01");
            assertThat(paid.out()).as(paid.err()).containsExactly("payout: paid=" + TXID);
            assertThat(payable(ALICE)).isEqualTo(99_000_000);

            CommandRun again = commands.run("payout", "paid", TXID, ALICE + "=0.5");
            assertThat(again.exitCode()).isEqualTo(ExitCode.FAILURE);
            assertThat(again.err()).contains("in the journal already for " + ALICE);
            assertThat(commands.run("payout", "paid", "2e".repeat(32), ALICE + "=1")
                            .err())
                    .contains("is owed 0.99000000");
        }
        assertThat(payable(ALICE)).isEqualTo(99_000_000);
        assertThat(commands.run("ledger", "verify").exitCode()).isZero();
        assertThat(DataDirectory.REQUESTS.in(data)).doesNotExist();
    }

    @Test
    void commandsOnARunningAndAStoppedPoolAreInTheActivityLogAndItsBackup() throws Exception {
        assertThat(commands.run("payout", "paid", TXID, ALICE + "=0.5").exitCode())
                .isZero();
        try (CommandThread pool = startPool("")) {
            assertThat(commands.run("payout", "hold", "--reason", "audit").exitCode())
                    .as(pool.err())
                    .isZero();
            assertThat(commands.run("ledger", "withdraw", "--amount", "5", "--reason", "rent", "--dry-run")
                            .exitCode())
                    .isZero();
            assertThat(commands.run("payout", "paid", TXID, ALICE + "=0.5").exitCode())
                    .isEqualTo(ExitCode.FAILURE);
        }
        commands.copy("backup", directory);
        Path restored = directory.resolve("restored");
        new DataCommands(restored).copy("restore", directory);

        assertThat(ActivityLog.in(restored, PoolClock.system()).list(Position.END, entry -> true, 10))
                .allMatch(entry -> entry.actor().equals(Actor.thisCommand()))
                .extracting(entry -> entry.change().action() + " " + entry.outcome())
                .containsExactly("Book a manual payment FAILED", "Pause payouts DONE", "Book a manual payment DONE");
    }

    @Test
    void dryRunFailsWhereTheRunningPoolRejectsTheCorrection() throws Exception {
        node.chain().mineBlocks(1);
        String correction = "ledger correct --from pool:fee --amount 5 --reason refund --to " + ALICE;
        try (CommandThread pool = startPoolWithWallet()) {
            for (String command : List.of(correction, correction + " --dry-run")) {
                assertThat(commands.run(command.split(" ")).err())
                        .as("%s: %s", command, pool.err())
                        .contains("cannot book");
            }
        }
    }

    /** Replaces the data directory with a backup that lacks the wallet's payment to Alice. */
    private void loseAPayment() throws Exception {
        node.chain().mineBlocks(102);
        startPool("").close();
        commands.copy("backup", directory);
        try (CommandThread pool = startPoolWithWallet()) {
            await().untilAsserted(() -> assertThat(commands.payout("status").toString())
                    .as(pool.err())
                    .containsIgnoringCase("BROADCAST"));
        }
        data = directory.resolve("restored");
        commands = new DataCommands(data);
        commands.copy("restore", directory);
    }

    @Test
    void aLostPaymentIsBookedOnARunningPool() throws Exception {
        loseAPayment();
        try (CommandThread pool = startPoolWithWallet()) {
            CommandRun otherPolicy = commands.run("payout", "book", "all", "--fee", "miners");
            assertThat(otherPolicy.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(otherPolicy.err()).contains("--fee", "does not apply to a running pool");

            CommandRun book = commands.run("payout", "book", "all");
            assertThat(book.out()).as(book.err() + pool.err()).containsExactly("payout: booked=all");
            assertThat(commands.payout("status").path("open")).hasSize(1);
            assertThat(commands.run("payout", "ignore", "all", "--reason", "mine")
                            .out())
                    .containsExactly("payout: ignored=none");
            assertThat(commands.run("payout", "cancel", "1").exitCode())
                    .as("it may confirm")
                    .isEqualTo(ExitCode.FAILURE);
            CommandRun raise = commands.run("payout", "raise", "7");
            assertThat(raise.exitCode()).isEqualTo(ExitCode.FAILURE);
            assertThat(raise.err()).contains("no open payment 7");
        }
        assertThat(commands.run("ledger", "verify").exitCode()).isZero();
    }

    @Test
    void aRestoreIsClosedOnARunningPoolOnceItsPaymentsAreBooked() throws Exception {
        loseAPayment();
        assertThat(commands.run("payout", "hold").exitCode()).isZero();
        try (CommandThread pool = startPoolWithWallet()) {
            CommandRun early = commands.run("ledger", "close-restore");
            assertThat(early.exitCode()).as(pool.err()).isEqualTo(ExitCode.FAILURE);
            assertThat(early.err()).contains("transactions that the ledger lacks");
        }
        assertThat(commands.run("payout", "book", "all", "--wallet", node.url()).out())
                .containsExactly("payout: booked=all");
        assertThat(commands.run("ledger", "close-restore").err()).contains("only a running pool");

        try (CommandThread pool = startPoolWithWallet()) {
            assertThat(commands.run("ledger", "close-restore").out())
                    .as(pool.err())
                    .singleElement()
                    .asString()
                    .matches("close-restore: record=\\d+ from=\\S+ to=\\S+ payments=1 booked=150000000 excess=0");
        }
        assertThat(commands.run("ledger", "close-restore").out()).containsExactly("close-restore: record=none");
        assertThat(commands.run("ledger", "statement", ALICE).err()).contains("Incomplete: the pool was restored");
        assertThat(commands.run("ledger", "verify").exitCode()).isZero();
    }

    @Test
    void aSheetIsExportedEditedAndApprovedWithTheCommandThatItPrints() throws Exception {
        loseAPayment();
        assertThat(commands.run("ledger", "reconcile").err()).contains("only a running pool");
        Path csv = directory.resolve("sheet.csv");
        String file = csv.toString();
        try (CommandThread pool = startPoolWithWallet()) {
            await().untilAsserted(() -> assertThat(
                            commands.run("ledger", "reconcile", "--csv", file).out())
                    .as(pool.err())
                    .anyMatch(line -> line.matches(" +" + ALICE + " +1.50000000 +1.50000000 .*"))
                    .anyMatch(line -> line.contains("--approve")));
            String[] unedited = approval(commands.run("ledger", "reconcile"));
            assertThat(approval(commands.run("ledger", "reconcile", "--edits", file)))
                    .endsWith(unedited[unedited.length - 1]);

            Files.writeString(
                    csv, Files.readString(csv).replace(",1.50000000,1.50000000,,", ",1.50000000,1.50000000,0.25,"));
            CommandRun overwriting = commands.run("ledger", "reconcile", "--csv", file);
            assertThat(overwriting.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(overwriting.err()).contains("--csv", "also give it to --edits");
            String[] edited = approval(commands.run("ledger", "reconcile", "--edits", file, "--csv", file));
            CommandRun withoutEdits = commands.run("ledger", "reconcile", "--approve", edited[edited.length - 1]);
            assertThat(withoutEdits.exitCode()).as(withoutEdits.err()).isEqualTo(ExitCode.FAILURE);

            List<String> result = CommandRun.of(edited).out();
            assertThat(result).singleElement().asString().matches("reconcile: sheet=\\S+ record=\\d+");
            assertThat(CommandRun.of(edited).out()).as("a repetition").isEqualTo(result);
            assertThat(commands.run("ledger", "reconcile").out()).containsExactly("reconcile: sheet=none");
        }
        assertThat(commands.earned()).containsEntry(ALICE, 175_000_000L);
        assertThat(commands.run("ledger", "verify").exitCode()).isZero();
    }

    /** The file has only the edits, as the console downloads them. */
    @Test
    void theCommandTakesMoreEditsThanAnHttpRequest() throws Exception {
        loseAPayment();
        Path edits = directory.resolve("edits.csv");
        String whole = directory.resolve("sheet.csv").toString();
        try (CommandThread pool = startPoolWithWallet()) {
            await().untilAsserted(
                            () -> assertThat(commands.run("ledger", "reconcile").out())
                                    .as(pool.err())
                                    .anyMatch(line -> line.contains("--approve")));
            String json = String.join(
                    "", commands.run("ledger", "reconcile", "--json").out());
            StringBuilder csv = new StringBuilder("line,account,correction,restore\n");
            csv.append("sheet,,,'"
                    + new ObjectMapper().readTree(json).at("/sheet/restore").asText() + "\n");
            for (int i = 100; i < 2_100; i++) {
                csv.append("account,'" + FakeAddresses.of(i) + ",0.00000007,\n");
            }
            assertThat(Files.size(Files.writeString(edits, csv))).isGreaterThan(HttpLimits.MAX_BODY_BYTES);

            commands.run("ledger", "reconcile", "--edits", edits.toString(), "--csv", whole);
            CommandRun approved = CommandRun.of(approval(commands.run("ledger", "reconcile", "--edits", whole)));

            assertThat(approved.exitCode()).as(approved.err()).isZero();
        }
        assertThat(commands.earned().values()).filteredOn(earned -> earned == 7).hasSize(2_000);
    }

    /** Returns the arguments of the command that a sheet ends with. */
    private static String[] approval(CommandRun sheet) {
        assertThat(sheet.exitCode()).as(sheet.err()).isZero();
        String line = sheet.out().get(sheet.out().size() - 1);
        return line.substring(line.indexOf("ledger reconcile")).split(" ");
    }

    @Test
    void restoreNamesTheEndOfTheBackupAndTheSteps() throws Exception {
        node.chain().mineBlocks(4);
        startPool("").close();
        String backups = directory.resolve("backups").toString();
        commands.run("backup", backups);

        assertThat(new DataCommands(directory.resolve("restored"))
                        .run("restore", backups)
                        .err())
                .contains("the backup ends at 20", "mining block 5", "ledger reconcile")
                .doesNotContain("payout book", "close-restore");
    }

    @Test
    void payoutRunApprovesTheRunOfAPoolWithoutADashboard() throws Exception {
        node.chain().mineBlocks(102);
        try (CommandThread pool = start("wallet: " + node.url() + "\npayments: {approval: held}\n")) {
            CommandRun run = commands.run("payout", "run");
            assertThat(run.out())
                    .as(run.err() + pool.err())
                    .containsExactly("payout: state=idle payments=1 payees=1 amount=150000000 open=1");
            assertThat(commands.payout("run").path("payments").asInt()).isZero();
        }
    }

    @Test
    void aRunningPoolWithoutAWalletRejectsActionsThatNeedOne() throws Exception {
        try (CommandThread pool = startPool("")) {
            CommandRun cancel = commands.run("payout", "cancel", "1");

            assertThat(cancel.exitCode()).as(pool.err()).isEqualTo(ExitCode.FAILURE);
            assertThat(cancel.err()).contains("has no BTC wallet");
        }
    }

    @Test
    void aHoldIsPlacedAndReleasedOnARunningAndAStoppedPool() throws Exception {
        assertThat(commands.run("payout", "hold").err()).contains("format of an older version");

        try (CommandThread pool = startPool("")) {
            assertThat(commands.run("payout", "hold", "--reason", "Prüfung").out())
                    .as(pool.err())
                    .containsExactly("payout: wasHeld=false");
        }
        assertThat(commands.run("payout", "release").out()).containsExactly("payout: wasHeld=true");
        assertThat(commands.run("payout", "hold").out()).containsExactly("payout: wasHeld=false");

        try (CommandThread pool = startPool("")) {
            assertThat(commands.run("payout", "release").out()).as(pool.err()).containsExactly("payout: wasHeld=true");
        }
        assertThat(commands.run("ledger", "verify").exitCode()).isZero();
    }

    @Test
    void aWithdrawalWithAReferenceIsBookedOnceAcrossAStop() throws Exception {
        String[] withdraw = {"ledger", "withdraw", "--amount", "100", "--reason", "rent", "--reference", "may"};
        CommandRun first;
        try (CommandThread pool = startPool("")) {
            first = commands.run(withdraw);
            assertThat(first.out()).as(pool.err()).singleElement().asString().contains("balance=149999900");
        }
        CommandRun second = commands.run(withdraw);

        assertThat(second.out()).isEqualTo(first.out());
        assertThat(second.err()).contains("nothing was booked");
    }

    @Test
    void ledgerCommandsReportTheSameOnARunningAndAStoppedPool() throws Exception {
        String[] withdraw = {"ledger", "withdraw", "--amount", "100", "--reason", "rent"};
        String[] invalid = {"ledger", "correct", "--from", ALICE, "--to", "pool:fee", "--reason", "test"};
        CommandRun rejected;
        try (CommandThread pool = startPool("")) {
            assertThat(commands.run(withdraw).out())
                    .as(pool.err())
                    .singleElement()
                    .asString()
                    .matches("withdrawal: account=pool:fee amount=100 balance=149999900 record=\\d+");
            rejected = commands.run(invalid);
        }
        assertThat(commands.run(withdraw).out())
                .singleElement()
                .asString()
                .matches("withdrawal: account=pool:fee amount=100 balance=149999800 record=\\d+");
        assertThat(rejected.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(rejected.err()).contains("--from: " + ALICE + " is a payable address");
        assertThat(commands.run(invalid).err()).contains("--from: " + ALICE + " is a payable address");
    }

    @Test
    void aRequestLeftByAKilledCommandIsNotAppliedAtTheNextStart() throws Exception {
        RequestFiles left = RequestFiles.create(Files.createDirectory(DataDirectory.REQUESTS.in(data)));
        Files.writeString(left.request(), RequestCodec.encode(new Request(CHAIN.name(), WITHDRAWAL)));

        try (CommandThread pool = startPool("")) {
            assertThat(new RequestSender(data).send(CHAIN, WITHDRAWAL, Withdrawal.Report.class))
                    .as(pool.err())
                    .isPresent();
        }
        assertThat(payable("pool:fee")).isEqualTo(150_000_000 - 100);
    }

    @Test
    void onlyAMissingPermissionSuggestsAnotherUser() {
        assertThatThrownBy(() -> new RequestSender(data.resolve("gone")).exchange("{}", Boolean.class))
                .hasMessageContaining("nothing was written")
                .hasMessageNotContaining("sudo");
    }

    @Test
    void aRequestThatNoPoolClaimsIsWithdrawn() throws IOException {
        Path inbox = Files.createDirectory(DataDirectory.REQUESTS.in(data));

        assertThat(new RequestSender(data, Duration.ZERO).send(CHAIN, WITHDRAWAL, Withdrawal.Report.class))
                .isEmpty();
        assertThat(inbox).isEmptyDirectory();
    }

    @Test
    @Timeout(120)
    void aCommandStopsWaitingWhenThePoolDiesAfterClaimingItsRequest() throws Exception {
        Path inbox = Files.createDirectory(DataDirectory.REQUESTS.in(data));
        CompletableFuture<?> command;
        try (FileJournal pool = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            assertThat(pool.durableSequence()).isPositive();
            command = CompletableFuture.supplyAsync(
                    () -> new RequestSender(data).send(CHAIN, WITHDRAWAL, Withdrawal.Report.class));
            RequestFiles files = awaitRequest(inbox);
            Files.move(files.request(), files.claimed());
        }

        assertThatThrownBy(command::get).hasMessageContaining("may or may not have applied it");
    }

    private static RequestFiles awaitRequest(Path inbox) throws IOException {
        BooleanSupplier isSent = () -> inbox.toFile().list((parent, name) -> name.endsWith(".request")).length > 0;
        assertThat(Threads.poll(isSent, Duration.ofMinutes(1), 1_000_000)).isTrue();
        return RequestFiles.unclaimed(inbox).get(0);
    }
}
