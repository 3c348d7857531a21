package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.testkit.ClosedPort;
import io.otedama.testkit.Tags;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class CommandLineTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"", "--nonsense", "nonsense", "run --nod x", "demo --blocks many", "demo --log-level loud"})
    void invalidCommandLineIsAConfigurationError(String args) {
        CommandRun run = CommandRun.of(args.isEmpty() ? new String[0] : args.split(" "));

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(run.out()).isEmpty();
        assertThat(run.err()).isNotBlank().doesNotContain("\tat ");
    }

    @Test
    void usageErrorDoesNotPrintTheFullOptionList() {
        assertThat(CommandRun.of("run", "--address").err().lines())
                .containsExactly(
                        "Missing required parameter for option '--address' (ADDR)", "All options: otedama run --help");
        assertThat(CommandRun.of("payout").err()).contains("Missing command: plan", "Lists who would be paid");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--help",
                "demo --help",
                "run --help",
                "check --help",
                "journal tail --help",
                "ledger show --help",
                "payout paid --help",
                "--version"
            })
    void helpExitsSuccessfully(String args) {
        CommandRun run = CommandRun.of(args.split(" "));

        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).isNotEmpty();
        assertThat(run.err()).isEmpty();
    }

    @Test
    void helpGroupsTheCommandsWithInitAndRunFirst() {
        List<String> help = CommandRun.of("--help").out();

        assertThat(String.join("\n", help))
                .containsSubsequence(
                        "Start a pool:",
                        "\n  init ",
                        "\n  run ",
                        "\n  check ",
                        "Everyday commands:",
                        "\n  payout ",
                        "More hosts:",
                        "\n  proxy ");
        assertThat(help.stream()
                        .filter(line -> line.matches("  [a-z].*"))
                        .map(line -> line.strip().replaceFirst(" .*", "")))
                .containsExactlyElementsOf(new PoolMain(CommandOutput.ofProcess(), new StopSignal())
                        .commandLine("")
                        .getSubcommands()
                        .keySet());
    }

    @Test
    void aCommandThatIsBuiltAloneHasTheHelpOfTheWholeTree() {
        List<CommandLine> commands =
                new ArrayList<>(List.of(new PoolMain(CommandOutput.NONE, new StopSignal()).commandLine("")));
        for (int i = 0; i < commands.size(); i++) {
            commands.addAll(commands.get(i).getSubcommands().values());
            String help = commands.get(i).getCommandSpec().qualifiedName().replaceFirst("otedama", "help");

            assertThat(CommandRun.of(help.split(" ")).out())
                    .as(help)
                    .isEqualTo(commands.get(i).getUsageMessage().lines().toList());
        }
    }

    @Test
    void aCommandBuildsNoOther() {
        CommandLine parser = new PoolMain(CommandOutput.NONE, new StopSignal()).parserOf("ledger", "show", "--json");

        assertThat(parser.getSubcommands()).containsOnlyKeys("ledger");
        assertThat(parser.getSubcommands().get("ledger").getSubcommands()).containsOnlyKeys("show");
    }

    @Test
    void helpOnHelpShowsTheOverview() {
        CommandRun help = CommandRun.of("help", "help");

        assertThat(help.exitCode()).isEqualTo(ExitCode.OK);
        assertThat(help.out()).isEqualTo(CommandRun.of("--help").out());
    }

    @Test
    void helpRejectsAnUnknownCommandAndRunsNone() {
        CommandRun unknown = CommandRun.of("help", "ledger", "shwo");

        assertThat(unknown.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(unknown.err()).contains("'shwo' is not a command", "ledger show");
        assertThat(CommandRun.of("help", "ledger", "show", "alice", "--json").out())
                .first()
                .asString()
                .startsWith("Usage: otedama ledger show");
    }

    @ParameterizedTest
    @Tag(Tags.PROCESS)
    @EnabledOnOs(OS.LINUX)
    @CsvSource({
        "stat, status",
        "ledger verif, verify",
        "status --js, --json",
        "help payo, payout",
        "help ledger verif, verify"
    })
    void bashCompletesCommandsAndOptions(String typed, String completed) throws Exception {
        Path script = Files.write(
                directory.resolve("otedama.bash"), CommandRun.of("completion").out());
        Process bash = new ProcessBuilder(
                        "bash",
                        "-c",
                        ". \"$0\"; COMP_LINE=\"otedama $1\"; COMP_WORDS=($COMP_LINE); COMP_CWORD=$((${#COMP_WORDS[@]} - 1));"
                                + " _complete_otedama; echo \"${COMPREPLY[@]}\"",
                        script.toString(),
                        typed)
                .start();

        assertThat(bash.inputReader(StandardCharsets.UTF_8).lines()).containsExactly(completed);
    }

    @Test
    void anOptionIsNeverTakenForAForgottenValue() {
        CommandRun run = CommandRun.of(
                "ledger", "correct", "--data", directory.toString(), "--from=-x", "--to", "a", "--reason", "--dry-run");

        assertThat(run.err()).contains("Expected parameter for option '--reason'");
    }

    @Test
    void aDeprecatedCommandIsUnlistedButKeepsItsHelp() {
        assertThat(String.join("\n", CommandRun.of("ledger", "--help").out()))
                .contains("reconcile")
                .doesNotContain("close-restore");
        assertThat(CommandRun.of("ledger", "close-restore", "--help").out())
                .anyMatch(line -> line.startsWith("Deprecated"));
    }

    /** Picocli replaces a variable reference with its value, or with "null" if it is not set. */
    @Test
    void helpTextDoesNotExpandEnvironmentVariables() {
        List<CommandLine> commands =
                new ArrayList<>(List.of(new PoolMain(CommandOutput.ofProcess(), new StopSignal()).commandLine("")));
        for (int i = 0; i < commands.size(); i++) {
            commands.addAll(commands.get(i).getSubcommands().values());
            assertThat(commands.get(i).getUsageMessage()).doesNotContain("null");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --store postgres://db/p?password=${NOT_SET_ANYWHERE} --data d | 1 problem: | --store: the environment variable
        --payout pplns:window=abc,fee=x | --payout window: is | --payout fee: is
        --payout pplns:fee=1,5%         | 1 problem:          | Write fee=1.5%
        --payout pps:reserve=1,000,000  | 1 problem:          | no thousands separator
        """)
    void eachErrorIsReportedOnceWithItsLocation(String options, String first, String second) {
        String check = "check --node http://a:b@" + ClosedPort.address()
                + " --address bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080 ";

        assertThat(CommandRun.of((check + options).split(" ")).err()).contains(first, second);
    }

    @ParameterizedTest
    @CsvSource({
        "payout run --data d --pasphrase geheim, There is no option --pasphrase here, --passphrase",
        "payout run --data d --passphrase a geheim, Unexpected argument after --passphrase, in quotes",
        "check --node = http://a:geheim@127.0.0.1:1, There is a space, Write --option=value",
        "check \u2014node http://a:geheim@127.0.0.1:1, typographic dash, Write two hyphens",
        "check pool.yaml, 'pool.yaml' is not a command or option, Write --config pool.yaml"
    })
    void unrecognizedArgumentsGiveAShortErrorWithoutSecrets(String args, String problem, String remedy) {
        String err = CommandRun.of(args.split(" ")).err();

        assertThat(err).contains(problem, remedy, "--help").doesNotContain("geheim");
        assertThat(err.lines()).hasSizeLessThan(4);
    }

    @Test
    void allInvalidOptionsAreReportedTogether() {
        CommandRun run = CommandRun.of(
                "run",
                "--node",
                "foo",
                "--address",
                "bc1nonsense",
                "--listen",
                "here",
                "--difficulty",
                "-1",
                "--algorithm",
                "md5",
                "--zmq",
                "nowhere",
                "--start-timeout",
                "0");

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(run.out()).isEmpty();
        assertThat(run.err())
                .contains("7 problems", "--node: ", "--address: ", "--listen: ", "--difficulty: ", "--algorithm: ")
                .contains("--zmq: ", "--start-timeout: ");
    }

    @Test
    void missingSettingsAreReportedByOptionName() {
        CommandRun run = CommandRun.of("run", "--cookie", "here");

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(run.err()).contains("--node: is missing", "--address: is missing", "--cookie: has no effect");
    }

    @Test
    void reportsPathOfMissingConfigFile() {
        Path file = directory.resolve("none.yaml");
        CommandRun run = CommandRun.of("check", "--config", file.toString());

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(run.out()).containsExactly("check: problems=1");
        assertThat(run.err()).contains(file.toString(), "does not exist");
    }

    @Test
    void allInvalidDemoOptionsAreReportedTogether() {
        CommandRun run = CommandRun.of(
                "demo",
                "--listen",
                "x",
                "--algorithm",
                "md5",
                "--difficulty",
                "0",
                "--miners",
                "-1",
                "--blocks",
                "0",
                "--maturity",
                "101",
                "--durability",
                "fast");

        assertThat(run.exitCode()).isEqualTo(ExitCode.CONFIGURATION);
        assertThat(run.err())
                .contains("8 problems", "--listen: ", "--algorithm: ", "--difficulty: ", "--miners: ", "--blocks: ")
                .contains(
                        "--maturity: is 101",
                        "--durability: has no effect without",
                        "--durability: \"fast\" is not a durability mode");
    }
}
