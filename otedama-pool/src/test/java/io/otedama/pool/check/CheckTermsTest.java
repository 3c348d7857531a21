package io.otedama.pool.check;

import static io.otedama.testkit.Issues.raised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.otedama.account.Account;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import io.otedama.chain.Work;
import io.otedama.contract.NetworkBits;
import io.otedama.health.HealthCode;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.payout.PayoutSchemes;
import io.otedama.payout.PerShareBook;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.LoggedLines;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ConfigRecord;
import io.otedama.spi.JobRecord;
import io.otedama.spi.ShareRecord;
import io.otedama.spi.WorkerRecord;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.testkit.FakeAddresses;
import io.otedama.testkit.SmppsScheme;
import io.otedama.testkit.Tags;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code check} reports about the payout scheme recorded in a data directory. */
class CheckTermsTest {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    @TempDir
    Path data;

    private List<String> check(RegtestServer node, String... more) throws Exception {
        List<String> out = run(node, more).out();
        return out.subList(1, out.size());
    }

    private CommandRun run(RegtestServer node, String... more) throws Exception {
        List<String> arguments = new ArrayList<>(
                List.of("check", "--node", node.url(), "--address", ADDRESS, "--data", data.toString()));
        arguments.addAll(List.of(more));
        CommandRun check = CommandRun.of(arguments.toArray(new String[0]));
        assertThat(check.exitCode()).as(check.err()).isZero();
        return check;
    }

    @Test
    void reportsThatStartWouldChangePayoutScheme() throws Exception {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            assertThat(check(node, "--payout", "prop")).containsExactly("check: ok");
            ByteBuffer bytes = ByteBuffer.allocate(512).order(ByteOrder.LITTLE_ENDIAN);
            try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
                journal.append(new BootRecord().encode(bytes, 1, 1, Network.BITCOIN_REGTEST.genesis(), "pool"));
                journal.append(new ConfigRecord().encodeKeeping(bytes, 2, "pplns", "", 100, 0, ""));
                journal.flush();
            }
            assertThat(check(node, "--payout", "pplns:fee=100")).containsExactly("check: ok");
            assertThat(check(node, "--payout", "pplns:window=2,fee=50"))
                    .containsExactly(
                            "check: payout: the new parameters apply from the next block; unpaid work still"
                                    + " counts",
                            "check: ok");
            assertThat(check(node)).first().asString().startsWith("check: payout: payouts under pplns end");
        }
    }

    @Test
    @Tag(Tags.SLOW)
    @SuppressWarnings("try")
    void debtsOfAPlugInSurviveARestartAndTheirLossIsAnnounced(@TempDir Path directory) throws Exception {
        try (PayoutSchemes.Registration plugIn = PayoutSchemes.register(List.of(new SmppsScheme()));
                RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            journalHalfABlockUnder("smpps");
            assertThat(check(node, "--payout", "smpps:fee=2%"))
                    .contains("check: payout: smpps keeps its state under the new parameters");
            start(node, "smpps:fee=2%").close();

            String loss = "miners lose 24.75";
            assertThat(run(node, "--payout", "prop").err())
                    .contains(loss, "Keep the previous value")
                    .as("a correction without the debt's reference would be asked for again")
                    .doesNotContain("ledger correct");
            Path file = Files.writeString(
                    directory.resolve("pool.yaml"),
                    "{nodes: ['%s'], address: %s, data: '%s', listen: '127.0.0.1:0', http: 'off', payout: prop}"
                            .formatted(node.url(), ADDRESS, data));
            assertThat(StartCheck.requireForReload(PoolOptions.ofFile(file).load(), key -> key))
                    .singleElement()
                    .asString()
                    .contains(loss);
            assertThat(LoggedLines.of("otedama-pool", () -> start(node, "prop").close()))
                    .contains(loss, ADDRESS + " is still owed 2475000000 base units")
                    .containsPattern("--amount 2475000000 [^`]*--reference scheme-change-")
                    .doesNotContain("no unpaid work");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {ADDRESS, "unregistered"})
    @Tag(Tags.SLOW)
    @SuppressWarnings("try")
    void debtsOfAReplacedSchemeAreReportedUntilThePrintedCommandsHavePaidThem(String login) throws Exception {
        try (PayoutSchemes.Registration plugIn = PayoutSchemes.register(List.of(new SmppsScheme()));
                RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            journalHalfABlockUnder("smpps", login);
            start(node, "prop").close();

            try (Otedama pool = start(node, "prop")) {
                await().untilAsserted(() ->
                        assertThat(pool.health().toString()).contains("SCHEME_DEBTS_UNPAID", "1 debt of 24.75"));
                var unpaid = raised(HealthCode.SCHEME_DEBTS_UNPAID, pool::health);
                String health = pool.health().toString();
                paste(health, "ledger deposit");
                paste(health, "ledger deposit");
                assertThat(paste(health, "ledger correct"))
                        .anyMatch(line -> line.startsWith("correction: amount=2475000000"));
                paste(health, "ledger correct");
                unpaid.assertEnded();
            }
            assertThat(CommandRun.of("journal", "tail", "--from=1", "--data=" + data)
                            .out())
                    .filteredOn(line -> line.contains("DEPOSIT"))
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag(Tags.SLOW)
    @SuppressWarnings("try")
    void oldCopyPrintsNoAmountForADebtThatMayHaveBeenPaid(boolean hasTheChange) throws Exception {
        try (PayoutSchemes.Registration plugIn = PayoutSchemes.register(List.of(new SmppsScheme()));
                RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            journalHalfABlockUnder("smpps");
            start(node, hasTheChange ? "prop" : "smpps").close();
            Files.createFile(data.resolve("journal/RESTORED"));

            assertThat(LoggedLines.of("otedama-pool", () -> start(node, "prop").close()))
                    .contains("--reference scheme-change-")
                    .doesNotContain("--amount 2475000000");
            try (Otedama pool = start(node, "prop")) {
                await().untilAsserted(() -> assertThat(pool.health().toString())
                        .contains("SCHEME_DEBTS_UNPAID", "--reference scheme-change-")
                        .doesNotContain("--amount 2475000000"));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"deposit", "withdraw"})
    @Tag(Tags.SLOW)
    @SuppressWarnings("try")
    void onlyACorrectionCanUseTheReferenceOfADebt(String command) throws Exception {
        try (PayoutSchemes.Registration plugIn = PayoutSchemes.register(List.of(new SmppsScheme()));
                RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            journalHalfABlockUnder("smpps");
            try (Otedama pool = start(node, "prop")) {
                await().untilAsserted(() -> assertThat(pool.health().toString()).contains("SCHEME_DEBTS_UNPAID"));
                String health = pool.health().toString();
                String reference = health.replaceFirst("(?s).*?(scheme-change-\\d+-\\d+).*", "$1");
                paste(health, "ledger deposit");

                CommandRun misuse = CommandRun.of(
                        "ledger", command, "--amount=1", "--reason=x", "--reference=" + reference, "--data=" + data);

                assertThat(misuse.err()).contains("belongs to the debt to " + ADDRESS);
            }
        }
    }

    private List<String> paste(String health, String command) {
        int start = health.indexOf(command);
        List<String> words = new ArrayList<>(
                List.of(health.substring(start, health.indexOf('`', start)).split(" ")));
        if (!words.contains("--data")) {
            words.addAll(List.of("--data", data.toString()));
        }
        CommandRun run = CommandRun.of(words.toArray(new String[0]));
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.out();
    }

    @Test
    @Tag(Tags.SLOW)
    void everyWayToChangeAFeeReportsTheUnsettledWorkFirst(@TempDir Path directory) throws Exception {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            journalHalfABlockUnder("pplns");
            String work = "unsettled work of " + ADDRESS + ": shares that would earn 25% of a BTC block";
            Path file = Files.writeString(
                    directory.resolve("pool.yaml"),
                    "{nodes: ['%s'], address: %s, data: '%s', listen: '127.0.0.1:0', http: 'off', payout: 'pplns:fee=2%%'}"
                            .formatted(node.url(), ADDRESS, data));

            assertThat(run(node, "--payout", "pplns:fee=1%").err()).doesNotContain("unsettled");
            assertThat(run(node, "--payout", "pplns:fee=2%").err()).contains(work);
            assertThat(StartCheck.requireForReload(PoolOptions.ofFile(file).load(), key -> key)
                            .toString())
                    .contains(work);
            assertThat(CommandRun.of("account", "create", ADDRESS, "--fee=5%", "--dry-run", "--data=" + data)
                            .err())
                    .contains(work);
            assertThat(LoggedLines.of(
                            "otedama-pool", () -> start(node, "pplns:fee=2%").close()))
                    .contains(work);
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void aNewFeeIsReportedForEveryCoin(@TempDir Path directory) throws Exception {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build());
                RegtestServer merged = RegtestServer.start(RegtestChain.builder()
                        .network(Network.named("namecoin-regtest").orElseThrow())
                        .mergedChainId(1)
                        .build())) {
            Path file = Files.writeString(directory.resolve("pool.yaml"), """
                    {nodes: ['%s'], address: %s, data: '%s', listen: '127.0.0.1:0', http: 'off', payout: pplns,
                     accounts: {logins: names}, merged: [{chain: namecoin-regtest, nodes: '%s', address: %s}]}
                    """.formatted(
                            node.url(), ADDRESS, data, merged.url(), FakeAddresses.of(1)));
            String[] blocks = {"of a BTC block", "of a NMC block"};
            String[] setFee = {"account", "set", "acme", "--fee=5%", "--config=" + file};
            try (Otedama pool = Otedama.builder(file).start()) {
                pool.accounts().put(Account.named("acme")).join();
                String stratum = "127.0.0.1:" + pool.stratumAddress().getPort();
                await().untilAsserted(() -> {
                    CommandRun.of("mine", "--pool", stratum, "--user", "acme.rig", "--shares", "1");
                    assertThat(CommandRun.of("account", "set", "acme", "--fee=5%", "--dry-run", "--data=" + data)
                                    .err())
                            .contains(blocks);
                });
            }

            assertThat(CommandRun.of("check", "--config=" + file, "--payout=pplns:fee=1%")
                            .err())
                    .contains(blocks);
            assertThat(CommandRun.of(setFee).err()).contains(blocks);
            assertThat(CommandRun.of(setFee).err()).doesNotContain("unsettled");
        }
    }

    private void journalHalfABlockUnder(String scheme) {
        journalHalfABlockUnder(scheme, ADDRESS);
    }

    private void journalHalfABlockUnder(String scheme, String login) {
        ByteBuffer bytes = ByteBuffer.allocate(512).order(ByteOrder.LITTLE_ENDIAN);
        int bits = NetworkBits.ofWork(1_000);
        ShareTarget half = new ShareTarget(Difficulty.ONE, Target.MAX, new Work(0, 500));
        try (FileJournal journal = FileJournal.open(DataDirectory.JOURNAL.in(data), JournalConfig.defaults())) {
            journal.append(new BootRecord()
                    .encode(bytes, 1, 1, Network.BITCOIN_REGTEST.genesis(), "otedama")
                    .withRules(12));
            journal.append(new ConfigRecord().encodeKeeping(bytes, 2, scheme, "", 100, 0, ""));
            journal.append(new JobRecord().encode(bytes, 3, 1, Hash256.ZERO, 1, bits, 5_000_000_000L, 5_000_000_000L));
            journal.append(new WorkerRecord().encode(bytes, 4, 1, login, login));
            journal.append(new ShareRecord().encode(bytes, 5, 1, 1, 0, Hash256.ZERO.toBytes(), half, bits));
            journal.flush();
        }
    }

    private Otedama start(RegtestServer node, String payout) {
        return Otedama.builder()
                .node(node.url())
                .address(ADDRESS)
                .payout(payout)
                .data(data)
                .listen("127.0.0.1:0")
                .noDashboard()
                .start();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @SuppressWarnings("try")
    void adviceOnTheReserveFitsThePlugIn(boolean rejectsShares) throws Exception {
        SmppsScheme scheme = rejectsShares
                ? new SmppsScheme((context, price) -> PerShareBook.bySubsidy(context, 0, subsidy -> subsidy))
                : new SmppsScheme();
        try (PayoutSchemes.Registration plugIn = PayoutSchemes.register(List.of(scheme));
                RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            String hints = run(node, "--payout", "smpps:fee=1%").err();
            assertThat(hints).doesNotContain("reserve=");
            assertThat(hints.contains("every share is rejected")).as(hints).isEqualTo(rejectsShares);

            try (Otedama pool = start(node, "smpps:fee=1%")) {
                if (rejectsShares) {
                    await().until(() -> pool.health().toString().contains("RESERVE_EXHAUSTED"));
                    assertThat(pool.health().toString())
                            .contains("ledger deposit")
                            .doesNotContain("reserve=");
                    CommandRun deposit = CommandRun.of(
                            "ledger",
                            "deposit",
                            "--to",
                            "pool:reserve",
                            "--amount",
                            "5000000000",
                            "--reason",
                            "test",
                            "--data",
                            data.toString());
                    assertThat(deposit.exitCode()).as(deposit.err()).isZero();
                }
                await().until(() -> pool.health().ready());
            }
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void warnsAboutMissingSchemeWhileWorkIsUnpaid() throws Exception {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            try (Otedama pool = start(node, "pplns")) {
                String stratum = "127.0.0.1:" + pool.stratumAddress().getPort();
                assertThat(CommandRun.of("mine", "--pool", stratum, "--user", ADDRESS, "--shares", "1")
                                .exitCode())
                        .isZero();
            }

            assertThat(run(node).err()).contains("miners have unpaid work");
            assertThat(run(node, "--payout", "None").err()).doesNotContain("unpaid work");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "tides, false, true",
        "pplns, false, true",
        "solo:direct=no, false, true",
        "solo:fee=1%, false, false",
        "tides, true, false"
    })
    void warnsAboutMissingWalletWhenSchemeAccruesBalances(
            String payout, boolean manual, boolean expectsWarning, @TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("pool.yaml"), "manualPayments: " + manual);
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            String hints =
                    run(node, "--config", file.toString(), "--payout", payout).err();

            assertThat(hints.contains("wallet: is missing")).as(hints).isEqualTo(expectsWarning);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "solo:fee=1%, 2, solo:direct=no",
        "solo:direct=no, 0, balances stay unpaid",
        "'', 0, they earn nothing because no payout scheme is set",
        "fpps:reserve=100000000000, 0, declared"
    })
    void explainsHowASchemeTreatsNamedAccountsAndDeclaredJobs(
            String payout, int exitCode, String message, @TempDir Path directory) throws Exception {
        String settings = "accounts: { logins: names }\n" + (payout.isEmpty() ? "" : "payout: '" + payout + "'");
        Path file = Files.writeString(directory.resolve("pool.yaml"), settings);
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            CommandRun check = CommandRun.of(
                    "check",
                    "--config",
                    file.toString(),
                    "--node",
                    node.url(),
                    "--address",
                    ADDRESS,
                    "--data",
                    data.toString(),
                    "--listen",
                    "127.0.0.1:0",
                    "--http",
                    "off");

            assertThat(check.err()).contains(message);
            assertThat(check.exitCode()).as(check.err()).isEqualTo(exitCode);
        }
    }
}
