package io.otedama.pool.init;

import static io.otedama.pool.testkit.CoinOf.bitcoinOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.node.FakeNode;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.PoolMain;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.settings.DefaultSettings;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.UpstreamSettings;
import io.otedama.pool.testkit.LoggedLines;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.pow.ProofOfWorks;
import io.otedama.spi.TransactionPlan.FeePayer;
import io.otedama.stratum.upstream.StratumUpstream;
import io.otedama.testkit.ClosedPort;
import io.otedama.testkit.FreePort;
import io.otedama.testkit.Tags;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code init} in a temporary home directory, whose daemons are simulated nodes that the test started. */
class InitCommandTest {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String PASSWORD = "it's: 50% @odd/";

    @TempDir
    Path home;

    private final List<RegtestServer> nodes = new ArrayList<>();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @AfterEach
    void stopNodes() {
        nodes.forEach(RegtestServer::close);
    }

    @Test
    void twoDefaultAnswersCreateSoloPoolWithoutAddress() throws IOException {
        Path cookie = startWithCookie("bitcoin", Network.BITCOIN_REGTEST);

        assertThat(init("\n\n")).isEqualTo(ExitCode.OK);

        assertThat(settings().payout()).isEqualTo(PayoutTerms.of("solo"));
        assertThat(settings().address()).isNull();
        assertThat(settings().data()).isEqualTo(home.resolve("otedama-data"));
        assertThat(file()).content().contains(cookie.toString()).doesNotContain("secret");
        assertThat(output())
                .contains(
                        "check: ok",
                        "stratum+tcp://127.0.0.1:" + settings().listen().getPort());
    }

    @ParameterizedTest
    @CsvSource({
        "PPLNS, 'pplns:underfull=scale'",
        "pplns:underfull=keep, pplns:underfull=keep",
        "prop, prop",
        "pps:reserve=0.5BTC, pps:reserve=50000000"
    })
    void schemeCanBeChosen(String option, String terms) throws IOException {
        startWithCookie("bitcoin", Network.BITCOIN_REGTEST);

        assertThat(init("", "--yes", "--scheme", option, "--fee", "2", "--wallet", "pool"))
                .isEqualTo(ExitCode.OK);

        assertThat(settings().payout()).isEqualTo(PayoutTerms.parse(terms).withFee(200));
    }

    @ParameterizedTest
    @CsvSource({"shared, pplsn", "shared, solo", "shared, prop:fee=0", "solo, pplns"})
    void unsuitableSchemeWritesNoFile(String mode, String scheme) throws IOException {
        startWithCookie("bitcoin", Network.BITCOIN_REGTEST);

        assertThatThrownBy(() -> init("", "--yes", "--mode", mode, "--scheme", scheme))
                .hasMessageContaining("--scheme");

        assertThat(file()).doesNotExist();
    }

    @Test
    void aWrongPasswordIsAnInvalidSettingAsInCheckAndRun() {
        int port = start(Network.BITCOIN_REGTEST, "user", "right").port();

        assertThat(init("", "--yes", "--node", "http://user:wrong@127.0.0.1:" + port))
                .isEqualTo(ExitCode.CONFIGURATION);
    }

    @Test
    void knotsOnItsOwnForkIsSentToBitcoinCore() {
        try (FakeNode node = new FakeNode(Network.BITCOIN)) {
            node.chain().version("/Satoshi:29.3.0/Knots:20260508/");
            node.fault(
                    "getblockhash",
                    request -> request.path("params").path(0).asInt() == 0
                            ? node.respond(request)
                            : FakeNode.reply(request, 200, "0a".repeat(32), null));

            assertThat(init("", "--yes", "--node", node.url())).isEqualTo(ExitCode.FAILURE);

            assertThat(output()).contains("forked from bitcoin", "Bitcoin Core").doesNotContain("Describe");
        }
    }

    @Test
    void promptIsRepeatedAfterInvalidAnswer() throws IOException {
        startWithCookie("bitcoin", Network.BITCOIN_REGTEST);
        String mainnetAddress = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4";

        init("pplns\n3\n100\n50\n0,5 %\n" + mainnetAddress + "\n " + ADDRESS + "\r\n");

        assertThat(settings().payout()).isEqualTo(PayoutTerms.of("tides").withFee(50));
        assertThat(settings().address()).isEqualTo(ADDRESS);
    }

    /** The simulated node has a single wallet; {@code InitWalletIT} creates wallets on real daemons. */
    @ParameterizedTest
    @CsvSource({"'3;0;;', true", "'3;1;Y;', false", "'3;1;" + ADDRESS + ";;maybe;no;', false"})
    void aSharedPoolGetsAWalletThatLogsInWithTheCookie(String answers, boolean minersPayTheFee) throws IOException {
        startWithCookie("bitcoin", Network.BITCOIN_REGTEST);

        assertThat(init(answers.replace(';', '\n'))).isEqualTo(ExitCode.OK);

        assertThat(settings().address()).isNotNull().isNotEqualTo(ADDRESS);
        assertThat(settings().wallet().policy().feePayer())
                .isEqualTo(minersPayTheFee ? FeePayer.OUTPUTS : FeePayer.WALLET);
        assertThat(file()).content().doesNotContain("secret");
        assertThat(output()).contains("check: ok");
        assertThat(output().lines())
                .filteredOn(line -> line.contains("is missing"))
                .singleElement()
                .asString()
                .contains("backup: is missing");
    }

    @ParameterizedTest
    @CsvSource({
        "'3;" + ADDRESS + ";yes;', --fee 0, true",
        "'3;no;" + ADDRESS + ";yes;', --fee 0, true",
        "'', --yes --mode shared --manual-payments --address " + ADDRESS + ", true",
        "'3;" + ADDRESS + ";;', --fee 0, false",
        "'', --mode shared --fee 1 --address " + ADDRESS + ", false",
        "'', --yes --mode shared --address " + ADDRESS + ", false"
    })
    void withoutAWalletTheOperatorConfirmsOrIsWarned(String answers, String options, boolean confirmed)
            throws IOException {
        startWithCookie("bitcoin", Network.BITCOIN_REGTEST);

        assertThat(init(
                        answers.replace(';', '\n'),
                        options.replace("HOST", ClosedPort.address()).split(" ", -1)))
                .isEqualTo(ExitCode.OK);

        assertThat(settings().address()).isEqualTo(ADDRESS);
        assertThat(settings().wallet()).isNull();
        assertThat(settings().engine().manualPayments()).isEqualTo(confirmed);
        assertThat(output().contains("no room stay unpaid")).isNotEqualTo(confirmed);
    }

    @Test
    void walletInheritsCredentialsOnlyFromNodeAtSameAddress() throws IOException {
        RegtestServer node = start(Network.BITCOIN_REGTEST, "u", "p");
        RegtestServer other = start(Network.BITCOIN_REGTEST, "u", "p");
        for (String wallet : List.of("http://127.0.0.1:" + other.port(), "https://127.0.0.1:" + node.port())) {
            Files.writeString(
                    file(),
                    "{nodes: '%s', wallet: '%s', payout: tides, address: %s}".formatted(node.url(), wallet, ADDRESS));

            assertThatThrownBy(this::settings).hasMessageContaining("none of the nodes has its address");
        }
    }

    @Test
    @Tag(Tags.PROCESS)
    void directoryInsideInaccessibleHomeIsPermissionError() throws Exception {
        Path directory = Files.createDirectories(home.resolve("alice/.bitcoin"));
        List<String> command = new ArrayList<>();
        if (System.getProperty("user.name").equals("root")) {
            command.addAll(List.of("setpriv", "--bounding-set=-dac_override,-dac_read_search"));
        }
        command.addAll(PoolProcess.java());
        command.addAll(List.of(PoolMain.class.getName(), "init", "--yes", "--http", "off"));
        command.addAll(List.of("--listen", "127.0.0.1:" + FreePort.find()));
        command.addAll(List.of("--config", file().toString(), "--node-dir", directory.toString()));
        Files.setPosixFilePermissions(home.resolve("alice"), Set.of());

        try (PoolProcess init = PoolProcess.startProgram(command)) {
            assertThat(init.awaitExit()).isEqualTo(ExitCode.CONFIGURATION);
            assertThat(init.err()).contains("no permission to enter " + home.resolve("alice"));
        }
    }

    @Test
    @Tag(Tags.PROCESS)
    void initAndItsCheckWriteOnlyTheSettingsFile(@TempDir Path workingDirectory) throws Exception {
        startWithCookie("bitcoin", Network.BITCOIN_REGTEST);
        FileTime untouched = FileTime.fromMillis(0);
        Files.setLastModifiedTime(workingDirectory, untouched);

        try (PoolProcess init = PoolProcess.startIn(
                workingDirectory,
                "init",
                "--yes",
                "--mode=shared",
                "--wallet=pool",
                "--backup-to=none",
                "--http=off",
                "--listen=127.0.0.1:" + FreePort.find(),
                "--config=" + file(),
                "--node-dir=" + home.resolve(".bitcoin"))) {
            assertThat(init.awaitExit()).as(init::err).isZero();
        }

        assertThat(Files.getLastModifiedTime(workingDirectory)).isEqualTo(untouched);
        assertThat(home.toFile().list()).containsExactlyInAnyOrder(".bitcoin", "pool.yaml");
    }

    @Test
    void passwordRoundTripsThroughFileAndIsNeverPrinted() throws IOException {
        RegtestServer node = start(Network.BITCOIN_REGTEST, "me", PASSWORD);
        node.fakeAnswers("getzmqnotifications", 1, """
                [{"type":"pubrawtx","address":"tcp://127.0.0.1:1"},
                 {"type":"pubhashblock","address":"tcp://0.0.0.0:%d"}]""".formatted(node.port()));
        configure("bitcoin", node, "rpcuser=me\nrpcpassword=" + PASSWORD + "\n");

        assertThat(init("", "--yes", "--mode", "own", "--address", ADDRESS)).isEqualTo(ExitCode.OK);

        assertThat(settings().payout()).isNull();
        assertThat(bitcoinOf(settings()).zmq()).containsExactly("tcp://127.0.0.1:" + node.port());
        assertThat(output()).doesNotContain("odd");
        if (home.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            assertThat(Files.getPosixFilePermissions(file()))
                    .allMatch(permission -> permission.name().startsWith("OWNER"));
        }
    }

    @Test
    void requiresChoiceWhenSeveralNodesAreFound() throws IOException {
        startWithCookie("bitcoin", Network.BITCOIN_REGTEST);
        startWithCookie("litecoin", Network.LITECOIN_REGTEST);

        assertRejected("--chain", () -> init("", "--yes"));
        assertRejected("--chain", () -> init("", "--yes", "--chain", "dogecoin"));
        assertRejected("--mode", () -> init("2\n"));

        assertThat(output()).contains("Found a node: litecoin-regtest");
    }

    @ParameterizedTest
    @CsvSource({
        "--address, --yes --mode own",
        "--address, --yes --mode shared",
        "--address, --yes --fee 1",
        "--address, --yes --mode own --address nonsense",
        "--fee, --yes --mode own --fee 1",
        "--fee, --yes --fee 100",
        "--wallet, --yes --wallet pool",
        "--wallet, --yes --mode shared --wallet ../pool",
        "--manual-payments, --yes --mode own --manual-payments",
        "--manual-payments, --yes --mode shared --wallet pool --manual-payments",
        "--mode, --yes --mode pps",
        "--mode, --fee 0",
        "--node, --yes --node 127.0.0.1",
        "--node-dir, --yes --node-dir no-such-directory",
        "--upstream, --yes --upstream pool --user farm",
        "--upstream, --yes --upstream HOST --user farm --mode solo",
        "--user, --yes --upstream HOST",
        "--user, --yes --user farm",
        "--chain, --yes --upstream HOST --user farm --chain nocoin",
        "--backup, --yes --upstream HOST --user farm --backup pool",
        "--backup, --yes --mode shared --backup HOST",
        "--backup-user, --yes --backup-user farm",
        "--backup-to, --yes --backup-to no-such-directory",
        "--backup-to, --yes --backup-to s3://pool-backups/main"
    })
    void missingOrInvalidOptionIsReportedAndNothingIsWritten(String key, String options) throws IOException {
        startWithCookie("bitcoin", Network.BITCOIN_REGTEST);

        assertRejected(
                key,
                () -> init("", options.replace("HOST", ClosedPort.address()).split(" ", -1)));
    }

    @Test
    void backupDirectoryGetsAKeyThatIsNeverPrinted() throws IOException {
        Path target = Files.createDirectory(home.resolve("second disk: #1"));

        assertThat(initShared("--backup-to", target.toString())).isEqualTo(ExitCode.OK);

        assertThat(settings().backup().directory()).isEqualTo(target);
        assertThat(settings().backup().keyBytes()).hasSize(32);
        assertThat(output())
                .contains("check: backup " + target + " records=0", "Keep a copy")
                .doesNotContain(settings().backup().key());
    }

    @Test
    void backupCanBeDeclined() throws IOException {
        assertThat(initShared("--backup-to", "none")).isEqualTo(ExitCode.OK);

        assertThat(settings().backup().hasTarget()).isFalse();
        assertThat(settings().lacksBackup()).isFalse();
        assertThat(output()).doesNotContain("backup: is missing");
    }

    @Test
    void sharedPoolWithoutADecisionAboutItsBackupIsWarned() throws IOException {
        assertThat(initShared()).isEqualTo(ExitCode.OK);

        assertThat(settings().lacksBackup()).isTrue();
        assertThat(file()).content().contains("# backup:");
        assertThat(output()).contains("backup: is missing");
    }

    private int initShared(String... options) throws IOException {
        startWithCookie("bitcoin", Network.BITCOIN_REGTEST);
        List<String> all =
                new ArrayList<>(List.of("--yes", "--mode", "shared", "--manual-payments", "--address", ADDRESS));
        all.addAll(List.of(options));
        return init("", all.toArray(String[]::new));
    }

    /** The backup is itself a proxy, which leaves its miners an extranonce2 of four bytes. */
    @Test
    @Tag(Tags.SLOW)
    void upstreamPoolsNeedNoNodeAndTheSmallestExtranonceIsWritten() {
        try (Otedama hub = hub();
                Otedama proxy = Otedama.builder()
                        .listen("127.0.0.1:0")
                        .noDashboard()
                        .upstreamChain("bitcoin-regtest")
                        .upstream("hub", u -> u.url(url(hub)).user("proxy"))
                        .start()) {
            String answers = String.join(
                    "\n", "Bitcoin-Regtest", "007", PASSWORD, "tcp://me:odd@127.0.0.1:1", url(proxy), "", "");

            assertThat(init(answers + "\n", "--upstream", url(hub))).isEqualTo(ExitCode.OK);

            assertThat(bitcoinOf(settings()).nodes()).isEmpty();
            assertThat(settings().upstreams().extranonceBytes()).isEqualTo(4);
            assertThat(settings().upstreams().entries())
                    .extracting(UpstreamSettings.Entry::login, UpstreamSettings.Entry::priority)
                    .containsExactly(
                            tuple(StratumUpstream.of(url(hub), "007").withPassword(PASSWORD), 1),
                            tuple(StratumUpstream.of(url(proxy), "007"), 2));
            assertThat(output()).contains("check: upstream backup", "check: ok").doesNotContain("odd");
        }
    }

    @Test
    void backupPoolHasLowerPriorityThanOwnNode() throws IOException {
        startWithCookie("bitcoin", Network.BITCOIN_REGTEST);
        try (Otedama hub = hub()) {
            assertThat(init("", "--yes", "--mode", "own", "--address", ADDRESS, "--backup", url(hub)))
                    .isEqualTo(ExitCode.OK);

            assertThat(settings().upstreams().chain()).isEqualTo(Network.BITCOIN_REGTEST);
            assertThat(settings().upstreams().extranonceBytes()).isEqualTo(7);
            assertThat(settings().upstreams().entries())
                    .extracting(UpstreamSettings.Entry::login, UpstreamSettings.Entry::priority)
                    .containsExactly(tuple(null, 1), tuple(StratumUpstream.of(url(hub), ADDRESS), 2));
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void aHostingPoolIsSetUpByQuestionsWithAnAddressForEachUpstream() throws IOException {
        startWithCookie("bitcoin", Network.BITCOIN_REGTEST);
        String backup = Files.createDirectory(home.resolve("backup")).toString();
        try (Otedama hub = hub();
                Otedama spare = hub()) {
            String answers = String.join(
                    "\n",
                    "4",
                    "2,5",
                    "",
                    url(hub),
                    "farm",
                    "",
                    "weekly",
                    "",
                    url(spare),
                    "address.x",
                    "",
                    "blocks",
                    "",
                    backup);

            assertThat(init(answers + "\n")).isEqualTo(ExitCode.OK);

            List<UpstreamSettings.Entry> pools = settings().upstreams().entries();
            assertThat(pools)
                    .extracting(UpstreamSettings.Entry::paysTo)
                    .doesNotContain("")
                    .doesNotHaveDuplicates();
            assertThat(pools.get(1).login().user()).isEqualTo(pools.get(1).paysTo() + ".x");
            assertThat(settings().payout()).isEqualTo(PayoutTerms.parse("pplns:fee=2.5%,underfull=scale"));
            assertThat(file()).content().contains("logins: names", "pays: 'daily:", "pays: blocks", "to: " + backup);
            assertThat(file()).content().contains("httpAccess: none", "\nworkTimeout: 30\n");
            assertThat(settings().engine().guard().workQuiet()).hasDays(7);
            assertThat(settings().wallet().policy().threshold()).isEqualTo(50_000);
            assertThat(output())
                    .contains(
                            "check: ok",
                            "payout address of farm to " + pools.get(0).paysTo());

            assertThat(file()).content().containsSubsequence("# notify:", "workerSilence: 600");
            String hook = "http://127.0.0.1:" + hub.stratumAddress().getPort();
            Files.writeString(file(), "notify: " + hook + "\n", StandardOpenOption.APPEND);
            assertThat(settings().notifyTargets())
                    .singleElement()
                    .satisfies(target -> assertThat(target.workerSilence()).hasMinutes(10));
        }
    }

    /** The check that follows the correction does not know that the address is new. */
    @Test
    @Tag(Tags.SLOW)
    void thePayoutAddressIsPrintedAlsoIfTheUpstreamFailsTheCheck() throws IOException {
        startWithCookie("bitcoin", Network.BITCOIN_REGTEST);
        try (Otedama hub = Otedama.builder()
                .node(start(Network.BITCOIN_REGTEST, "hub", "hub").url())
                .payout("solo")
                .data(home.resolve("hub"))
                .listen("127.0.0.1:0")
                .noDashboard()
                .start()) {
            String options = "--yes --mode hosting --wallet pool --backup-to none --user farm --upstream " + url(hub);

            assertThatThrownBy(() -> init("", options.split(" ", -1))).hasMessageContaining("rejects the login");

            assertThat(output())
                    .contains("payout address of farm to "
                            + settings().upstreams().entries().get(0).paysTo());
            assertThat(settings().wallet().policy().threshold())
                    .as("beside payments.fee")
                    .isEqualTo(50_000);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--upstream, --backup-to none",
        "--user, --backup-to none --upstream URL",
        "--user, --backup-to none --upstream URL --user " + ADDRESS + ".farm",
        "--backup-to, --upstream URL --user farm",
        "--pays, --backup-to none --upstream URL --user farm --pays weekly",
        "--address, --backup-to none --upstream URL --user farm --address " + ADDRESS,
        "--manual-payments, --backup-to none --upstream URL --user farm --manual-payments"
    })
    void aHostingPoolNamesTheOptionThatIsMissingOrWrong(String key, String options) throws IOException {
        startWithCookie("bitcoin", Network.BITCOIN_REGTEST);
        String all = "--yes --mode hosting "
                + options.replace(
                        "URL", "stratum+tcp://127.0.0.1:" + nodes.get(0).port());

        assertRejected(key, () -> init("", all.split(" ", -1)));
    }

    @Test
    void theExampleRecipientReportsOfflineWorkers() throws IOException {
        startWithCookie("bitcoin", Network.BITCOIN_REGTEST);

        init("", "--yes");

        assertThat(file()).content().containsSubsequence("# notify:", "workerSilence: 600");
    }

    private Otedama hub() {
        return Otedama.builder()
                .node(start(Network.BITCOIN_REGTEST, "hub", "hub").url())
                .address(ADDRESS)
                .listen("127.0.0.1:0")
                .noDashboard()
                .start();
    }

    private static String url(Otedama pool) {
        return "stratum+tcp://127.0.0.1:" + pool.stratumAddress().getPort();
    }

    @Test
    void anExistingFileIsKept() throws IOException {
        Files.writeString(file(), "mine");

        assertThat(init("", "--yes")).isEqualTo(ExitCode.CONFIGURATION);

        assertThat(file()).hasContent("mine");
    }

    @Test
    void suggestsConfigLineForDaemonWithoutRpc() throws IOException {
        Path directory = Files.createDirectory(home.resolve(".bitcoin"));
        Files.writeString(directory.resolve("bitcoind.pid"), "1");

        assertThat(init("", "--yes")).isEqualTo(ExitCode.FAILURE);

        assertThat(output())
                .contains(
                        "--node-dir",
                        "server=1",
                        directory.resolve("bitcoin.conf").toString());
        assertThat(directory.toFile().list()).containsExactly("bitcoind.pid");
        assertThat(file()).doesNotExist();
    }

    /** The hash is HMAC-SHA256 test case 2 of RFC 4231. */
    @Test
    void promptsForRpcauthPasswordWithoutCookie() throws IOException {
        String password = "what do ya want for nothing?";
        Path directory = configure("bitcoin", start(Network.BITCOIN_REGTEST, "pool", password), """
                norpccookiefile=1
                rpcauth=pool:Jefe$5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843
                """);
        Files.writeString(Files.createDirectory(directory.resolve("regtest")).resolve("bitcoind.pid"), "1");

        assertThat(init("a\nb\nc\n" + password + "\n\n\n")).isEqualTo(ExitCode.FAILURE);
        assertThat(output())
                .contains("that you entered matches no rpcauth line")
                .doesNotContain("norpccookiefile");
        assertThat(init("", "--yes")).isEqualTo(ExitCode.FAILURE);
        assertThat(output()).contains("norpccookiefile", NodeSearch.PASSWORD_VARIABLE);

        assertThat(init("a\nb\n" + password + "\n\n\n")).isEqualTo(ExitCode.OK);
    }

    @ParameterizedTest
    @CsvSource({"solo:fee=1", "solo:direct=no", "'solo:donation=1,donation-to=" + ADDRESS + "'", "tides"})
    void onlySoloWithoutFeeNeedsNoAddress(String payout) throws IOException {
        Files.writeString(file(), "nodes: http://user:password@127.0.0.1:1\npayout: " + payout);

        assertThatThrownBy(this::settings)
                .isInstanceOfSatisfying(
                        ConfigurationException.class,
                        e -> assertThat(e.problems())
                                .extracting(ConfigProblem::key)
                                .containsExactly("address"));
    }

    @Test
    void theDefaultFileIsReadOnlyWithoutOtherSettings() throws IOException {
        Files.writeString(file(), "payout: solo");
        PoolOptions none = CommandLine.populateCommand(new PoolOptions());
        PoolOptions some = CommandLine.populateCommand(
                new PoolOptions(),
                "--node",
                start(Network.BITCOIN_REGTEST, "u", "p").url());

        none.defaultTo(new DefaultSettings(file(), false));
        String log = LoggedLines.of(() -> some.defaultTo(new DefaultSettings(file(), false)));

        assertThat(log).contains(file() + " is not read");
        assertThat(none.file()).isEqualTo(file());
        assertThat(some.file()).isNull();
    }

    private void assertRejected(String key, ThrowingCallable command) {
        assertThatThrownBy(command)
                .isInstanceOfSatisfying(
                        ConfigurationException.class,
                        e -> assertThat(e.problems())
                                .extracting(ConfigProblem::key)
                                .containsExactly(key));
        assertThat(file()).doesNotExist();
    }

    private int init(String answers, String... options) {
        PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        InitCommand command = new InitCommand(
                new UserAccount("Linux", home, Map.of()), new BufferedReader(new StringReader(answers)));
        List<String> arguments = new ArrayList<>(List.of("init", "--config", file().toString()));
        arguments.addAll(List.of("--listen", "127.0.0.1:" + FreePort.find(), "--http", "off"));
        arguments.addAll(List.of(options));
        new CommandLine(new PoolMain(new CommandOutput(stream, stream, false), new StopSignal()))
                .addSubcommand(command)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .parseArgs(arguments.toArray(String[]::new));
        return command.call();
    }

    private Path startWithCookie(String coin, Network network) throws IOException {
        Path directory = configure(coin, start(network, "__cookie__", "secret"), "");
        return Files.writeString(
                Files.createDirectory(directory.resolve("regtest")).resolve(".cookie"), "__cookie__:secret");
    }

    private RegtestServer start(Network network, String user, String password) {
        RegtestServer node = RegtestServer.start(
                RegtestChain.builder()
                        .network(network)
                        .proofOfWork(ProofOfWorks.of(network))
                        .build(),
                user,
                password);
        nodes.add(node);
        return node;
    }

    private Path configure(String coin, RegtestServer node, String lines) throws IOException {
        Path directory = Files.createDirectory(home.resolve("." + coin));
        Files.writeString(directory.resolve(coin + ".conf"), lines + "regtest=1\n[regtest]\nrpcport=" + node.port());
        return directory;
    }

    private Path file() {
        return home.resolve("pool.yaml");
    }

    private PoolSettings settings() {
        return PoolOptions.ofFile(file()).load();
    }

    private String output() {
        return printed.toString(StandardCharsets.UTF_8);
    }
}
