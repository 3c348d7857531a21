package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.chain.Network;
import io.otedama.internal.LittleEndian;
import io.otedama.node.regtest.RegtestChain;
import io.otedama.node.regtest.RegtestServer;
import io.otedama.operation.Invocation;
import io.otedama.operation.Operation;
import io.otedama.operation.PrintedCommand;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.data.DirectoryCommand;
import io.otedama.pool.embed.Otedama;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.CommandThread;
import io.otedama.pool.testkit.PoolProcess;
import io.otedama.pow.ScryptProofOfWork;
import io.otedama.spi.BootRecord;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.CorrectionRecord;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.journal.JournalConfig;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Every command that the product prints can be pasted into a shell on a host that has a pool.yaml. */
@Isolated("sets the system property of the Debian package's wrapper")
@EnabledOnOs(OS.LINUX)
class PrintedCommandsIT {
    private static final SourceTree TREE = SourceTree.ofRepository();
    private static final String ADDRESS = "bcrt1qdavt4j2sd7dlhqsavtnfxvzppw6k7qy97tmnu9";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\b[A-Z][A-Z_]+\\b");

    /** After an article, such words are prose: "a payout run". A single word must be marked as a command by its context. */
    private static final Pattern TYPED = Pattern.compile(
            "(?<!\\b(?:[Aa]|[Tt]he|[Nn]ext|Every|manual) )\\b(?:%1$s)\\b|(?:`|otedama |\\b[Rr]un '?)(?:%2$s)(?![\\w.:])|\\b(?:%2$s) --"
                    .formatted(commandsOf(2), commandsOf(1)));

    /** A line for scripts, which cannot change. */
    private static final String RELEASED = "ReplicaCommands.java: otedama-pool replica join --data ";

    /** What the commands report about the samples, which name nothing that this pool has. */
    private static final Pattern UNKNOWN_SAMPLE =
            Pattern.compile("is not a block of this pool|edits.csv does not exist");

    private static List<MessageSource> sources;

    @TempDir
    Path home;

    private static String commandsOf(int words) {
        return Stream.of(Operation.values())
                .map(Operation::commandWords)
                .filter(command -> command.size() == words)
                .map(command -> String.join(" ", command))
                .collect(Collectors.joining("|"));
    }

    @BeforeAll
    static void parseSources() throws IOException {
        sources = MessageSource.parse(TREE.main().stream()
                .filter(source -> source.path().toString().startsWith("otedama-")
                        && !source.path().endsWith("Operation.java"))
                .map(source -> TREE.root().resolve(source.path()))
                .toList());
    }

    @BeforeEach
    void installSettings() throws IOException {
        Path file = Files.writeString(home.resolve("pool.yaml"), "data: " + home.resolve("data") + "\n");
        System.setProperty("otedama.config", file.toString());
    }

    @AfterEach
    void uninstallSettings() {
        System.clearProperty("otedama.config");
    }

    @Test
    @Tag(Tags.SLOW)
    void noMessageHasACommandTypedByHand() throws IOException {
        Stream<String> inJava =
                sources.stream().flatMap(source -> source.literals.stream().map(text -> source.name + ": " + text));
        Stream<String> inConsole = consoleLiterals().stream().filter(text -> !text.startsWith("otedama "));

        assertThat(Stream.concat(inJava, inConsole).filter(TYPED.asPredicate()).filter(text -> !text.equals(RELEASED)))
                .as("Use Operation.command or Operation.mention; in JavaScript, one string that begins with otedama")
                .isEmpty();
    }

    @Test
    @Tag(Tags.SLOW)
    void everyCommandSelectsItsCoin() {
        assertThat(sources.stream().flatMap(source -> source.withoutCoin.stream()))
                .as("Add .coin(chain). Only an upload is rejected before its coin is known")
                .allMatch(command -> command.startsWith("Uploads.java"));
    }

    private static List<String> consoleLiterals() throws IOException {
        Pattern literal = Pattern.compile("\"((?:\\\\.|[^\"\\\\\\n])*+)\"");
        try (Stream<Path> files =
                Files.list(TREE.root().resolve("otedama-gateway/src/main/resources/webroot/assets"))) {
            return files.filter(file -> file.toString().endsWith(".js"))
                    .flatMap(file -> literal.matcher(SourceTree.read(file)).results())
                    .map(found -> found.group(1))
                    .toList();
        }
    }

    private static Set<String> printedCommands() throws IOException {
        Set<String> lines = new TreeSet<>();
        sources.forEach(source -> source.commands.forEach(command -> lines.add(command.line())));
        consoleLiterals().stream().filter(text -> text.startsWith("otedama ")).forEach(lines::add);
        return lines;
    }

    @Test
    @Tag(Tags.SLOW)
    void theParserAcceptsEveryCommand() throws Exception {
        Set<String> lines = printedCommands();
        Stream.of(Operation.values())
                .filter(operation -> !operation.commandWords().isEmpty())
                .forEach(operation -> lines.add(operation.command().line()));
        helpExamples(new PoolMain(CommandOutput.ofProcess(), new StopSignal()).commandLine(""))
                .forEach(lines::add);
        assertThat(lines).contains("otedama init --mode hosting");
        List<String> rejected = new ArrayList<>();
        for (String line : lines) {
            try {
                assertThat(parse(shellWords(withSamples(line))).subcommands())
                        .as(line)
                        .isEmpty();
            } catch (ParameterException e) {
                rejected.add(line + ": " + e.getMessage());
            }
        }
        assertThat(rejected).isEmpty();
    }

    @ParameterizedTest
    @Tag(Tags.SLOW)
    @ValueSource(booleans = {false, true})
    void everyCommandAcceptsThePathsOfItsProcess(boolean isSigner) throws Exception {
        Invocation invocation = new Invocation(null, isSigner, "/srv/my pool.yaml", isSigner ? null : "/srv/data");
        for (Operation operation : Operation.values()) {
            if (!operation.commandWords().isEmpty()) {
                String line = operation.command().line(invocation);
                assertThat(parse(shellWords(withSamples(line))).subcommands())
                        .as(line)
                        .isEmpty();
                assertThat(PrintedCommand.withoutPaths(line)).doesNotContain("/srv", "pool.yaml");
            }
        }
        assertThat(Operation.SIGNER_STATUS.command().line(invocation).contains("--config"))
                .isEqualTo(isSigner);
        assertThat(Operation.CHECK.command().line(invocation).contains("--config"))
                .isNotEqualTo(isSigner);
        assertThat(Operation.CHECK.command().elsewhere().line(invocation)).isEqualTo("otedama check");
    }

    @Test
    void signerCommandsFindTheOnlyInstalledSigner() throws IOException {
        Files.writeString(home.resolve("signer-bitcoin.yaml"), "misspelt: 1");
        assertThat(CommandRun.of("signer", "status").err()).contains("misspelt");

        Files.createFile(home.resolve("signer-litecoin.yaml"));
        assertThat(CommandRun.of("signer", "status").err()).contains("signer-bitcoin.yaml", "signer-litecoin.yaml");
    }

    private static Stream<String> helpExamples(CommandLine command) {
        Pattern example = Pattern.compile(
                "(?:  |otedama |jar )((?:%s|%s)\\b.*?)(?:  | > |$)".formatted(commandsOf(2), commandsOf(1)));
        return Stream.concat(
                Stream.of(command.getCommandSpec().usageMessage().footer())
                        .flatMap(
                                line -> example.matcher(line.replace("%%", "%")).results())
                        .map(found -> "otedama " + found.group(1)),
                command.getSubcommands().values().stream().flatMap(PrintedCommandsIT::helpExamples));
    }

    /** Commands check more than their parser does. Those that start a process or search for nodes are not run. */
    @Test
    @Tag(Tags.SLOW)
    void noCommandOnARunningPoolEndsWithAUsageError() throws Exception {
        Set<String> lines = printedCommands();
        assertThat(lines).contains("otedama payout book all --coin COIN", "otedama payout plan");
        assertThat(lines.remove(Operation.PAYOUT_RUN.command().line())).isTrue();
        String runWithWallet =
                Operation.PAYOUT_RUN.command().with("--wallet", "URL").line();
        assertThat(lines.remove(runWithWallet)).isTrue();
        assertThat(lines.remove(Operation.STORE_REBUILD.command().line())).isTrue();
        createSamples();
        List<String> rejected = new ArrayList<>();
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            writeSettings(node);
            try (CommandThread pool = CommandThread.start("run")) {
                pool.awaitPort();
                for (String line : lines) {
                    runOnPool(line, rejected);
                }
            }
            runOnPool(Operation.PAYOUT_RUN.command().line(), rejected);
            runOnPool(runWithWallet.replace("URL", node.url()), rejected);
            runOnPool(Operation.STORE_REBUILD.command().line(), rejected);
        }
        assertThat(rejected).isEmpty();
    }

    private void createSamples() throws IOException {
        Files.writeString(home.resolve("accounts.csv"), "name\nbob\n");
        ByteBuffer bytes = LittleEndian.bytes(1_024);
        try (FileJournal journal =
                FileJournal.open(DataDirectory.JOURNAL.in(home.resolve("data")), JournalConfig.defaults())) {
            journal.append(new BootRecord().encode(bytes, 0, 1, Network.BITCOIN_REGTEST.genesis(), "otedama"));
            for (String account : List.of(ADDRESS, "pool:unassigned")) {
                journal.append(new CorrectionRecord().encode(bytes, 0, 5_000, "chain", account, "test"));
            }
            journal.flush();
        }
    }

    private void runOnPool(String line, List<String> rejected) throws Exception {
        String[] words = shellWords(withSamples(line));
        if (parse(words).userObject() instanceof DirectoryCommand) {
            CommandRun run = CommandRun.of(words);
            if (run.exitCode() == ExitCode.CONFIGURATION
                    && !UNKNOWN_SAMPLE.matcher(run.err()).find()) {
                rejected.add(line + ": " + run.err());
            }
        }
    }

    private void writeSettings(RegtestServer node) throws IOException {
        Files.writeString(home.resolve("pool.yaml"), """
                nodes: %1$s
                wallet: %1$s
                address: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080
                data: %2$s
                payout: prop
                accounts: {logins: both}
                listen: 127.0.0.1:0
                http: off
                """.formatted(node.url(), home.resolve("data")));
    }

    @Test
    void everyCommandReadsTheDefaultFileUnlessItNamesAnotherPool() throws IOException {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            writeSettings(node);

            assertThat(CommandRun.of("notify", "test").err()).contains("No notification recipients");
            assertThat(CommandRun.of("replica", "status").err()).contains("is missing in " + home.resolve("pool.yaml"));
            assertThat(CommandRun.of("check", "--listen", "nowhere").err()).contains("1 problem", "--listen");
            assertThat(CommandRun.of("check", "--node", node.url()).err()).contains("--address: is missing");
            assertThat(CommandRun.of("check", "--data", home.resolve("other").toString())
                            .err())
                    .contains("--node: is missing");
        }
    }

    @Test
    @Tag(Tags.SLOW)
    void aMergedCoinsRemedyReleasesThatCoinOnly() throws Exception {
        RegtestChain parent = RegtestChain.builder()
                .network(Network.LITECOIN_REGTEST)
                .proofOfWork(new ScryptProofOfWork())
                .build();
        try (RegtestServer node = RegtestServer.start(parent);
                MergedChildren children = new MergedChildren(List.of(98))) {
            Path file = Files.writeString(home.resolve("pool.yaml"), """
                    nodes: %1$s
                    wallet: %1$s
                    address: %3$s
                    data: %4$s
                    payout: prop
                    listen: 127.0.0.1:0
                    http: off
                    merged: [{chain: dogecoin-regtest, nodes: "%2$s", wallet: "%2$s", address: %3$s}]
                    """.formatted(
                            node.url(), children.url(98), "mrCDrCybB6J1vRfbwM5hemdJz73FwDBC8r", home.resolve("data")));
            try (Otedama pool = Otedama.builder(file).build()) {
                pool.start();
                paste("otedama payout hold");
                paste("otedama payout hold --coin DOGE");
                await().until(() -> remediesOfPauses(pool).size() == 2);

                paste(remediesOfPauses(pool).get("payments DOGE").split("`", -1)[1]);
                await().until(() -> remediesOfPauses(pool).keySet().equals(Set.of("payments")));

                paste(remediesOfPauses(pool).get("payments").split("`", -1)[1]);
                await().until(() -> remediesOfPauses(pool).isEmpty());
            }
        }
    }

    @Test
    @Tag(Tags.PROCESS)
    void aRemedyNamesTheSettingsOfItsPoolExceptToThePublic() throws Exception {
        try (RegtestServer node = RegtestServer.start(RegtestChain.builder().build())) {
            writeSettings(node);
            Path file = Files.move(home.resolve("pool.yaml"), home.resolve("ann's $pool.yaml"));
            try (PoolProcess pool = PoolProcess.startIn(home, "run", "-c", "ann's $pool.yaml", "--http=127.0.0.1:0")) {
                String port = pool.awaitLine(line -> line.startsWith("http: listening on "))
                        .replaceFirst(".*:", "");
                pool.awaitPort();
                assertThat(CommandRun.of("payout", "hold", "-c", file.toString())
                                .exitCode())
                        .isZero();
                await().until(() -> publicHealth(port).contains("PAYMENTS_PAUSED"));
                assertThat(publicHealth(port)).contains("--config FILE`").doesNotContain("pool.yaml", home.toString());

                String key = pool.err().replaceFirst("(?s).*(otk_\\S+).*", "$1");
                String remedy = new ObjectMapper()
                        .readTree(health(port, Map.of("Authorization", "Bearer " + key)))
                        .findValuesAsText("remedy")
                        .toString();
                paste(remedy.replaceFirst("(?s).*`(otedama payout release.*?)`.*", "$1"));

                await().until(() -> !publicHealth(port).contains("PAYMENTS_PAUSED"));
            }
        }
    }

    private static String publicHealth(String port) throws IOException {
        return health(port, Map.of());
    }

    private static String health(String port, Map<String, String> headers) throws IOException {
        URLConnection request =
                URI.create("http://127.0.0.1:" + port + "/health/ready").toURL().openConnection();
        headers.forEach(request::setRequestProperty);
        try (InputStream body = request.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static Map<String, String> remediesOfPauses(Otedama pool) {
        return pool.health().components().stream()
                .filter(component -> component.code().equals("PAYMENTS_PAUSED"))
                .collect(Collectors.toMap(ComponentHealth::component, ComponentHealth::remedy));
    }

    private void paste(String line) throws Exception {
        CommandRun run = CommandRun.of(shellWords(line));
        assertThat(run.exitCode()).as("%s: %s", line, run.err()).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "two words",
                "it's",
                "\"$HOME\" `true` !1",
                "a;b&c|d>e",
                "*",
                "~",
                "#",
                "a\\b",
                "a\\\\b\\",
                "a\nb",
                "",
                "-x",
                "-charlie",
                "-h",
                "--json",
                "@pom.xml",
                "@@a",
                "{a,b}"
            })
    void aUsersTextArrivesUnchanged(String text) throws Exception {
        PrintedCommand asArgument = Operation.LEDGER_STATEMENT.command(text).coin(Network.BITCOIN_REGTEST);
        PrintedCommand asOption =
                Operation.LEDGER_CORRECT.command().with("--from", text).without("--amount");

        assertThat(parse(shellWords(asArgument.line()))
                        .positionalParameters()
                        .get(0)
                        .<String>getValue())
                .isEqualTo(text);
        assertThat(parse(shellWords(asOption.line())).findOption("--from").<String>getValue())
                .isEqualTo(text);
    }

    /** Fills in the placeholders, as the operator would. The others may stand for themselves. */
    private String withSamples(String line) {
        Map<String, String> samples = new HashMap<>(Map.of(
                "ADDRESS", ADDRESS, "ACCOUNT", ADDRESS, "NAME", "alice", "SOURCE", "pool:reserve", "COIN", "BTC"));
        samples.putAll(Map.of(
                "TXID",
                "1f".repeat(32),
                "BLOCK",
                "2e".repeat(32),
                "FIRST_DAY",
                "2026-01-01",
                "LAST_DAY",
                "2026-01-02"));
        samples.putAll(Map.of("AMOUNT", "0.5", "BASE_UNITS", "1000", "PAYMENT", "1", "FILE", "accounts.csv"));
        return PLACEHOLDER
                .matcher(line.replace("--csv FILE", "--csv new.csv").replace("--edits FILE", "--edits edits.csv"))
                .replaceAll(found -> samples.getOrDefault(found.group(), found.group()))
                .replace("--from VALUE --reference", "--from pool:fee --reference")
                .replace("--from VALUE --to VALUE", "--from 2026-01-01T12:00:00.500Z --to 2026-01-02T12:00:00Z")
                .replace("--reference VALUE", "--reference sample" + line.hashCode())
                .replace(
                        "--data VALUE",
                        "--data " + PrintedCommand.quote(home.resolve("data").toString()))
                .replaceAll("\\w+\\.csv", Matcher.quoteReplacement(PrintedCommand.quote(home.toString())) + "/$0");
    }

    /** Returns the arguments that a real shell passes to the program. */
    private String[] shellWords(String line) throws IOException, InterruptedException {
        Process shell = new ProcessBuilder("sh", "-c", "otedama() { printf '%s\\0' \"$@\"; }\n" + line)
                .directory(home.toFile())
                .start();
        String words = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as(line).isZero();
        return words.substring(0, words.length() - 1).split("\0", -1);
    }

    private static CommandSpec parse(String[] words) {
        List<CommandLine> commands = new PoolMain(CommandOutput.ofProcess(), new StopSignal())
                .parserOf(words)
                .parseArgs(ArgumentFiles.expand(words))
                .asCommandLineList();
        return commands.get(commands.size() - 1).getCommandSpec();
    }
}
