package io.otedama.pool;

import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.internal.Directories;
import io.otedama.internal.Log;
import io.otedama.internal.SourceCommit;
import io.otedama.internal.UnknownRecordException;
import io.otedama.node.CoreNode;
import io.otedama.operation.Reload;
import io.otedama.pool.console.CommandGroup;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.LogFormat;
import io.otedama.pool.console.LogSetup;
import io.otedama.pool.console.ReadingCommand;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.console.WrongCommandLine;
import io.otedama.pool.data.JournalInspectCommand;
import io.otedama.pool.data.JournalTailCommand;
import io.otedama.pool.data.LedgerAssignCommand;
import io.otedama.pool.data.LedgerCloseRestoreCommand;
import io.otedama.pool.data.LedgerConfirmNewCommand;
import io.otedama.pool.data.LedgerCorrectCommand;
import io.otedama.pool.data.LedgerDepositCommand;
import io.otedama.pool.data.LedgerEarningsCommand;
import io.otedama.pool.data.LedgerExplainCommand;
import io.otedama.pool.data.LedgerReconcileCommand;
import io.otedama.pool.data.LedgerReportCommand;
import io.otedama.pool.data.LedgerReverseCommand;
import io.otedama.pool.data.LedgerRewardsCommand;
import io.otedama.pool.data.LedgerShareCommand;
import io.otedama.pool.data.LedgerShowCommand;
import io.otedama.pool.data.LedgerStatementCommand;
import io.otedama.pool.data.LedgerSummaryCommand;
import io.otedama.pool.data.LedgerVerifyCommand;
import io.otedama.pool.data.LedgerWithdrawCommand;
import io.otedama.pool.data.LedgerWriteOffCommand;
import io.otedama.pool.data.StoreRebuildCommand;
import io.otedama.pool.data.amounts.PaidAmounts;
import io.otedama.pool.input.AmountArguments;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.TypedPath;
import io.otedama.pool.input.WrittenNumber;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/**
 * The entry point and top-level command of {@code otedama-pool.jar}. It registers the subcommands, sets up logging and
 * maps exceptions to exit codes.
 */
@Command(
        name = "otedama",
        mixinStandardHelpOptions = true,
        versionProvider = PoolMain.Version.class,
        scope = ScopeType.INHERIT,
        description = "A mining pool in one process.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:Success, or stopped by SIGINT or SIGTERM",
            "1:Runtime failure (node unreachable, port in use, fatal error), or a ledger mismatch",
            "2:Invalid command line or settings, or an unreadable journal; nothing was run"
        },
        footer = {
            "",
            "Standard output carries only results and lines for scripts. Logs and messages go to " + "standard error.",
            "",
            "First steps:  " + PoolMain.PROGRAM + " demo --blocks 3",
            "With a node:  " + PoolMain.PROGRAM + " init",
            "More help:    " + PoolMain.PROGRAM + " help COMMAND"
        })
public final class PoolMain extends CommandGroup {
    /** How help texts name this program: as the start script that ran it, if there was one. Picocli expands it. */
    static final String PROGRAM = "${sys:otedama.command:-java -jar otedama-pool.jar}";

    /** The system property that names a file of chain definitions. */
    private static final String CHAINS_PROPERTY = "otedama.chains";

    /** The system properties that set where native libraries are unpacked. */
    private static final List<String> NATIVE_TMPDIR_PROPERTIES =
            List.of("fr.acinq.secp256k1.tmpdir", "org.sqlite.tmpdir");

    /** The commands that run until they are stopped. */
    private static final Set<String> SERVER_COMMANDS = Set.of("run", "gateway", "proxy");

    private final CommandOutput output;
    private final StopSignal stop;

    /** False when a command runs inside another program, whose JVM it must not reconfigure. */
    private boolean ownsJvm;

    @Option(
            names = "--log-level",
            paramLabel = "LEVEL",
            scope = ScopeType.INHERIT,
            description =
                    "error, warn, info, debug or trace. Default: info, but warn for init, and for demo in a terminal.")
    private @Nullable Level logLevel;

    @Option(
            names = "--log-format",
            paramLabel = "FORMAT",
            scope = ScopeType.INHERIT,
            defaultValue = "${env:OTEDAMA_LOG_FORMAT:-text}",
            description = "text (default), or json with one object per line. Also set by OTEDAMA_LOG_FORMAT.")
    private LogFormat logFormat = LogFormat.TEXT;

    public PoolMain(CommandOutput output, StopSignal stop) {
        this.output = output;
        this.stop = stop;
    }

    @Override
    protected CommandOutput output() {
        return output;
    }

    @Override
    protected StopSignal stopSignal() {
        return stop;
    }

    public static void main(String[] args) {
        if (args.length == 1 && (args[0].equals("--version") || args[0].equals("-V"))) {
            System.out.println(Version.line()); // Setting up the parser would take several times as long.
            System.exit(ExitCode.OK);
        }
        // Netty's leak detection tracks one buffer in 128, which allocates three bytes per share. Tests keep it
        // enabled.
        System.getProperties().putIfAbsent("io.netty.leakDetection.level", "disabled");
        // Otherwise the JVM initialises Flight Recorder during startup, while miners are waiting.
        System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
        // Netty's buffer pool grows in chunks of 512 kB instead of 4 MB per event loop; Stratum messages are small
        System.getProperties().putIfAbsent("io.netty.allocator.maxOrder", "6");
        StopSignal stop = StopSignal.ofProcess(createLibraryDirectory());
        int code = ExitCode.FAILURE;
        try {
            PoolMain main = new PoolMain(CommandOutput.ofProcess(), stop);
            main.ownsJvm = true;
            code = main.execute(args);
        } finally {
            stop.finished(code); // Also after an Error; otherwise the process would wait for the pool to drain.
        }
        System.exit(code);
    }

    /**
     * Creates a temporary directory for native libraries and returns an action that deletes it. Call before any native
     * library is loaded. The loaders rely on delete-on-exit, but {@link StopSignal} halts the JVM before that runs. If
     * the directory cannot be created, the loaders report the problem themselves.
     */
    private static Runnable createLibraryDirectory() {
        try {
            Path directory = Files.createTempDirectory("otedama-lib");
            NATIVE_TMPDIR_PROPERTIES.forEach(name -> System.getProperties().putIfAbsent(name, directory.toString()));
            return () -> deleteLibraries(directory);
        } catch (IOException e) {
            return () -> {};
        }
    }

    private static void deleteLibraries(Path directory) {
        try {
            Directories.delete(directory);
        } catch (IOException e) {
            return; // Some operating systems cannot delete a loaded library.
        }
    }

    /** Runs one command to completion and returns the exit code. */
    public int execute(String... args) {
        String[] expandedArgs;
        try {
            List<String> words = List.of(ArgumentFiles.expand(PaidAmounts.escapeListArguments(args)));
            expandedArgs = withWholeAmounts(CommandTree.withHelpOption(words).toArray(String[]::new));
        } catch (ConfigurationException e) {
            return reportFailure(e);
        }
        return parserOf(expandedArgs).execute(expandedArgs);
    }

    /** The word after an amount is its unit, unless the command needs it, as in {@code account settle --total 5 dash}. */
    private String[] withWholeAmounts(String[] args) {
        String[] joined = AmountArguments.joinUnits(args);
        return joined.length == args.length || (!parses(joined) && parses(args)) ? args : joined;
    }

    private boolean parses(String[] args) {
        try {
            new PoolMain(output, stop).parserOf(args).parseArgs(args);
            return true;
        } catch (CommandLine.ParameterException e) {
            return false;
        }
    }

    /**
     * Builds the parser for these arguments. Picocli takes a value that resembles an option for a forgotten one, even in
     * {@code --from=-charlie}. That check must stay wherever one option follows another, as in {@code --reason --dry-run}.
     */
    CommandLine parserOf(String... args) {
        boolean hasAttachedDash = Stream.of(args).anyMatch(word -> word.startsWith("--") && word.contains("=-"));
        boolean mayLackValue = IntStream.range(1, args.length)
                .anyMatch(i -> args[i - 1].startsWith("-") && !args[i - 1].contains("=") && args[i].startsWith("-"));
        return commandLine(args).setAllowOptionsAsOptionParameters(hasAttachedDash && !mayLackValue);
    }

    /** Builds the parser with the command that the leading arguments name, or with all commands if they name none. */
    CommandLine commandLine(String... args) {
        CommandLine line = new CommandLine(this);
        CommandTree.addCommands(line, List.of(args));
        line.getSubcommands().values().forEach(PoolMain::listSubcommands);
        line.getCommandSpec().usageMessage().synopsisSubcommandLabel("COMMAND");
        line.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpSection::render);
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setOptionsCaseInsensitive(true);
        line.setExpandAtFiles(false); // ArgumentFiles has already expanded them.
        registerConverters(line);
        line.setOut(new PrintWriter(output.out(), true, StandardCharsets.UTF_8));
        line.setErr(new PrintWriter(output.err(), true, StandardCharsets.UTF_8));
        line.setExecutionStrategy(this::executeWithLogging);
        line.setParameterExceptionHandler(new WrongCommandLine());
        line.setExecutionExceptionHandler((e, command, parsed) -> reportFailure(e));
        return line;
    }

    /** Lists the subcommand names in the synopsis of a group's help page. */
    private static void listSubcommands(CommandLine line) {
        List<String> visible = line.getSubcommands().entrySet().stream()
                .filter(sub -> !sub.getValue().getCommandSpec().usageMessage().hidden())
                .map(Map.Entry::getKey)
                .toList();
        String names = String.join(" | ", visible);
        line.getCommandSpec().usageMessage().synopsisSubcommandLabel('(' + names + ')');
        line.getSubcommands().values().forEach(PoolMain::listSubcommands);
    }

    /** Registers converters so that options are parsed in the same way as settings. */
    private static void registerConverters(CommandLine line) {
        line.registerConverter(Path.class, TypedPath::ofOption);
        line.registerConverter(LogFormat.class, LogFormat::ofOption);
        line.registerConverter(int.class, text -> (int) WrittenNumber.parseOption(Integer.MAX_VALUE, text));
        line.registerConverter(Integer.class, text -> (int) WrittenNumber.parseOption(Integer.MAX_VALUE, text));
        line.registerConverter(long.class, text -> WrittenNumber.parseOption(Long.MAX_VALUE, text));
        line.registerConverter(Long.class, text -> WrittenNumber.parseOption(Long.MAX_VALUE, text));
    }

    private int executeWithLogging(ParseResult parsed) {
        Integer helpCode = CommandLine.executeHelpRequest(parsed);
        if (helpCode != null) {
            return helpCode;
        }
        String command =
                parsed.hasSubcommand() ? parsed.subcommand().commandSpec().name() : "";
        // Log lines would interrupt the prompts of init and the status line of demo.
        boolean quiet = command.equals("init") || (command.equals("demo") && output.isTerminal());
        Level level = logLevel != null ? logLevel : quiet ? Level.WARN : Level.INFO;
        LogSetup.adjust(level.name(), logFormat);
        if (ownsJvm) {
            ProcessInvocation.of(command, parsed).applyToProcess();
        }
        if (ownsJvm && command.equals("run")) {
            ReloadMeans.of(parsed.subcommand(), output.isTerminal()).ifPresent(Reload::enable);
        }
        if (ownsJvm && SERVER_COMMANDS.contains(command)) {
            HeapTuning.apply();
        }
        try {
            PluginFolder.unreadableJarWarnings(System.getProperty("java.class.path", ""))
                    .forEach(output::printMessage);
            PluginFolder.requireNoDuplicatePlugins(PoolMain.class.getClassLoader());
            readChains();
        } catch (ConfigurationException e) {
            return reportFailure(e);
        }
        List<CommandLine> commands = parsed.asCommandLineList();
        if (commands.get(commands.size() - 1).getCommand() instanceof ReadingCommand) {
            stop.markReadOnly();
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static void readChains() {
        String fileName = System.getProperty(CHAINS_PROPERTY);
        if (fileName != null) {
            Problems problems = new Problems(key -> CHAINS_PROPERTY);
            Path file = problems.attempt(key -> key, () -> TypedPath.parse(fileName));
            problems.throwIfAny();
            CoreNode.builder().chains(Objects.requireNonNull(file));
        }
    }

    /** Reports an expected failure as a message, and anything else with a stack trace. Returns the exit code. */
    private int reportFailure(Exception e) {
        if (e instanceof ConfigurationException invalid) {
            int count = invalid.problems().size();
            output.note("found " + count + (count == 1 ? " problem:" : " problems:"));
            invalid.problems().forEach(problem -> output.note("  " + problem));
            return ExitCode.CONFIGURATION;
        }
        if (e instanceof UnknownRecordException) {
            return fail(
                    ExitCode.UNREADABLE, "the journal has the " + e.getMessage() + ". Run that version or a later one");
        }
        if (e instanceof PoolException) {
            return fail(ExitCode.FAILURE, e.getMessage());
        }
        Log.of(PoolMain.class).error("Unexpected internal error. Please report it with this stack trace", e);
        return ExitCode.FAILURE;
    }

    @Command(
            name = "journal",
            description = "Inspects the share journal of a running or stopped pool. Read-only.",
            subcommands = {JournalInspectCommand.class, JournalTailCommand.class})
    static final class Journal extends CommandGroup {}

    @Command(
            name = "ledger",
            description =
                    "Shows and verifies balances, statements and finances; records corrections, deposits, withdrawals and reversals; reconciles a restored ledger.",
            subcommands = {
                LedgerVerifyCommand.class,
                LedgerShowCommand.class,
                LedgerExplainCommand.class,
                LedgerStatementCommand.class,
                LedgerReportCommand.class,
                LedgerSummaryCommand.class,
                LedgerCorrectCommand.class,
                LedgerDepositCommand.class,
                LedgerWithdrawCommand.class,
                LedgerRewardsCommand.class,
                LedgerShareCommand.class,
                LedgerConfirmNewCommand.class,
                LedgerReconcileCommand.class,
                LedgerCloseRestoreCommand.class,
                LedgerEarningsCommand.class,
                LedgerAssignCommand.class,
                LedgerWriteOffCommand.class,
                LedgerReverseCommand.class
            })
    static final class Ledger extends CommandGroup {}

    @Command(
            name = "store",
            description =
                    "Manages the query store, the database copy of the journal that the dashboard and API " + "read.",
            subcommands = StoreRebuildCommand.class)
    static final class Store extends CommandGroup {}

    @Command(
            name = "notify",
            description = "Tests notifications about blocks, payments and health issues.",
            subcommands = NotifyTestCommand.class)
    static final class Notify extends CommandGroup {}

    /** Reports the version in the jar's manifest, and the commit. Scripts read the version as the second word. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {line()};
        }

        static String line() {
            String version = PoolMain.class.getPackage().getImplementationVersion();
            Optional<SourceCommit> commit = SourceCommit.ofThisBuild();
            return "otedama-pool " + (version == null ? "(development)" : version)
                    + " commit=" + commit.map(SourceCommit::id).orElse(SourceCommit.UNKNOWN)
                    + " date=" + commit.map(known -> known.date().toString()).orElse(SourceCommit.UNKNOWN);
        }
    }
}
