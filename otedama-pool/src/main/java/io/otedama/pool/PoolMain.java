package io.otedama.pool;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import io.otedama.node.CoreNode;
import io.otedama.pool.check.CheckCommand;
import io.otedama.pool.console.CommandGroup;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.LogFormat;
import io.otedama.pool.console.ReadingCommand;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.console.UnpackedLibraries;
import io.otedama.pool.console.WrongCommandLine;
import io.otedama.pool.data.BackupCommand;
import io.otedama.pool.data.FederationKeyCommand;
import io.otedama.pool.data.FederationShowCommand;
import io.otedama.pool.data.GuardListCommand;
import io.otedama.pool.data.GuardUnbanCommand;
import io.otedama.pool.data.GuardWhyCommand;
import io.otedama.pool.data.JournalInspectCommand;
import io.otedama.pool.data.JournalTailCommand;
import io.otedama.pool.data.LedgerCorrectCommand;
import io.otedama.pool.data.LedgerExplainCommand;
import io.otedama.pool.data.LedgerShowCommand;
import io.otedama.pool.data.LedgerVerifyCommand;
import io.otedama.pool.data.RestoreCommand;
import io.otedama.pool.data.StoreRebuildCommand;
import io.otedama.pool.demo.DemoCommand;
import io.otedama.pool.drill.DrillCommand;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.TypedPath;
import io.otedama.pool.input.WrittenNumber;
import io.otedama.pool.payout.PaidAmounts;
import io.otedama.pool.payout.PayoutBookCommand;
import io.otedama.pool.payout.PayoutCancelCommand;
import io.otedama.pool.payout.PayoutIgnoreCommand;
import io.otedama.pool.payout.PayoutPaidCommand;
import io.otedama.pool.payout.PayoutPlanCommand;
import io.otedama.pool.payout.PayoutRaiseCommand;
import io.otedama.pool.payout.PayoutRunCommand;
import io.otedama.pool.payout.PayoutStatusCommand;
import io.otedama.pool.replica.ReplicaFoundCommand;
import io.otedama.pool.replica.ReplicaJoinCommand;
import io.otedama.pool.replica.ReplicaPromoteCommand;
import io.otedama.pool.replica.ReplicaRemoveCommand;
import io.otedama.pool.replica.ReplicaStatusCommand;
import io.otedama.pool.replica.ReplicaWitnessCommand;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;

/** The command line of the pool. */
@Command(
        name = "otedama-pool",
        mixinStandardHelpOptions = true,
        versionProvider = PoolMain.Version.class,
        scope = ScopeType.INHERIT,
        description = "A mining pool in one process.",
        synopsisSubcommandLabel =
                "(demo | run | gateway | check | mine | proxy | backup | restore | journal | ledger | payout | store | guard |"
                        + " federation | replica | drill | notify | profile)",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:it did what was asked, or was stopped by SIGINT or SIGTERM",
            "1:it failed while it ran (no node, port in use, the pool stopped itself), or a ledger differs",
            "2:the command line or the settings are wrong, or a journal cannot be read; nothing has run"
        },
        footer = {
            "",
            "Standard output carries only lines for scripts and what was asked for; logs and messages go to standard"
                    + " error.",
            "",
            "First steps:  java -jar otedama-pool.jar demo --blocks 3"
        })
public final class PoolMain extends CommandGroup {
    /** System property that names a file of chains. */
    private static final String CHAINS = "otedama.chains";

    private final CommandOutput output;
    private final StopSignal stop;

    @Option(
            names = "--log-level",
            paramLabel = "LEVEL",
            scope = ScopeType.INHERIT,
            description = "error, warn, info (default), debug or trace.")
    private @Nullable LogLevel logLevel;

    @Option(
            names = "--log-format",
            paramLabel = "FORMAT",
            scope = ScopeType.INHERIT,
            defaultValue = "${env:OTEDAMA_LOG_FORMAT:-text}",
            description = "text (default) or json, one object a line. Also from OTEDAMA_LOG_FORMAT.")
    private LogFormat logFormat = LogFormat.TEXT;

    /** Levels as people write them. */
    enum LogLevel {
        ERROR,
        WARN,
        INFO,
        DEBUG,
        TRACE
    }

    public PoolMain(CommandOutput output, StopSignal stop) {
        this.output = output;
        this.stop = stop;
    }

    public static void main(String[] args) {
        // Netty's search for leaks follows one buffer in 128, which allocates three bytes per share; tests have it on
        System.getProperties().putIfAbsent("io.netty.leakDetection.level", "disabled");
        // else Java sets its whole flight recorder up while miners wait for a pool that starts
        System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
        StopSignal stop = StopSignal.ofProcess(UnpackedLibraries.ofProcess()::delete);
        int code = ExitCode.FAILURE;
        try {
            code = new PoolMain(CommandOutput.ofProcess(), stop).execute(args);
        } finally {
            stop.finished(code); // after an Error too: else the process would wait for a pool that drains
        }
        System.exit(code);
    }

    /** Runs one command to its end and returns the exit code. */
    public int execute(String... args) {
        return commandLine(args.length == 0 ? "" : args[0]).execute(PaidAmounts.keepLists(args));
    }

    /** Every command with its options. */
    CommandLine commandLine() {
        return commandLine("");
    }

    /** With this command alone, if it is one: to read the options of all takes half a second, and miners wait for a pool that starts. */
    private CommandLine commandLine(String first) {
        Map<String, Supplier<Object>> commands = commands();
        commands.putAll(booksCommands());
        commands.putAll(otherCommands());
        CommandLine line = new CommandLine(this);
        commands.forEach((name, command) -> {
            if (name.equals(first) || !commands.containsKey(first)) {
                line.addSubcommand(name, command.get());
            }
        });
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setOptionsCaseInsensitive(true);
        registerConverters(line);
        line.setOut(new PrintWriter(output.out(), true, StandardCharsets.UTF_8));
        line.setErr(new PrintWriter(output.err(), true, StandardCharsets.UTF_8));
        line.setExecutionStrategy(this::executeLogged);
        line.setParameterExceptionHandler(new WrongCommandLine());
        line.setExecutionExceptionHandler((e, command, parsed) -> explain(e));
        return line;
    }

    private Map<String, Supplier<Object>> commands() {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("demo", () -> new DemoCommand(output, stop));
        commands.put("mine", () -> new MineCommand(output, stop));
        commands.put("proxy", () -> new ProxyCommand(output, stop));
        commands.put("run", () -> new RunCommand(output, stop));
        commands.put("gateway", () -> new GatewayCommand(output, stop));
        commands.put("check", () -> new CheckCommand(output));
        commands.put("backup", () -> new BackupCommand(output));
        commands.put("restore", () -> new RestoreCommand(output));
        return commands;
    }

    /** What is said of a pool's directory, and of its payouts. */
    private Map<String, Supplier<Object>> booksCommands() {
        Map<String, Supplier<Object>> groups = new LinkedHashMap<>();
        groups.put(
                "journal",
                () -> group(
                        "Looks into the share journal of a running, stopped or killed pool; changes nothing.",
                        new JournalInspectCommand(output),
                        new JournalTailCommand(output, stop)));
        groups.put(
                "ledger",
                () -> group(
                        "Recomputes the books from the share journal of a running, stopped or killed pool;"
                                + " only 'correct' changes them.",
                        new LedgerVerifyCommand(output),
                        new LedgerShowCommand(output),
                        new LedgerExplainCommand(output),
                        new LedgerCorrectCommand(output)));
        groups.put("payout", this::payouts);
        groups.put(
                "store",
                () -> group(
                        "The copy of the journal that queries are answered from, a SQLite database.",
                        new StoreRebuildCommand(output)));
        return groups;
    }

    private Map<String, Supplier<Object>> otherCommands() {
        Map<String, Supplier<Object>> groups = new LinkedHashMap<>();
        groups.put(
                "guard",
                () -> group(
                        "Whom the pool does not let in, and why.",
                        new GuardWhyCommand(output),
                        new GuardListCommand(output),
                        new GuardUnbanCommand(output)));
        groups.put(
                "federation",
                () -> group(
                        "Pools that bring each other's blocks to their nodes.",
                        new FederationKeyCommand(output),
                        new FederationShowCommand(output)));
        groups.put(
                "replica",
                () -> group(
                        "Machines that run one pool together, so that it outlives any of them.",
                        new ReplicaFoundCommand(output),
                        new ReplicaJoinCommand(output),
                        new ReplicaStatusCommand(output),
                        new ReplicaRemoveCommand(output),
                        new ReplicaPromoteCommand(output),
                        new ReplicaWitnessCommand(output, stop)));
        groups.put("drill", () -> new DrillCommand(output, stop));
        groups.put(
                "notify",
                () -> group("News of blocks, payments and trouble, sent to people.", new NotifyTestCommand(output)));
        groups.put("profile", () -> new ProfileCommand(output, stop));
        return groups;
    }

    /** Options are read as the settings are. */
    private static void registerConverters(CommandLine line) {
        line.registerConverter(Path.class, TypedPath.converter());
        line.registerConverter(LogFormat.class, LogFormat.converter());
        line.registerConverter(int.class, WrittenNumber.ints());
        line.registerConverter(Integer.class, WrittenNumber.ints());
        line.registerConverter(long.class, WrittenNumber.longs());
        line.registerConverter(Long.class, WrittenNumber.longs());
    }

    private CommandLine payouts() {
        return group(
                "Shows payments of a running, stopped or killed pool; the others change them while it"
                        + " does not run.",
                new PayoutPlanCommand(output),
                new PayoutRunCommand(output),
                new PayoutRaiseCommand(output),
                new PayoutCancelCommand(output),
                new PayoutBookCommand(output),
                new PayoutIgnoreCommand(output),
                new PayoutPaidCommand(output),
                new PayoutStatusCommand(output));
    }

    @Command
    private static final class Group extends CommandGroup {}

    /** A command that only has subcommands. */
    private static CommandLine group(String description, Object... commands) {
        CommandLine group = new CommandLine(new Group());
        for (Object command : commands) {
            group.addSubcommand(command);
        }
        group.getCommandSpec()
                .usageMessage()
                .description(description)
                .synopsisSubcommandLabel(
                        '(' + String.join(" | ", group.getSubcommands().keySet()) + ')');
        return group;
    }

    private int executeLogged(ParseResult parsed) {
        boolean liveLine = output.isTerminal()
                && parsed.hasSubcommand()
                && parsed.subcommand().commandSpec().name().equals("demo");
        LogLevel level = logLevel != null ? logLevel : liveLine ? LogLevel.WARN : LogLevel.INFO;
        if (LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root) {
            root.setLevel(Level.toLevel(level.name()));
        }
        logFormat.apply();
        try {
            PluginFolder.leftOut(System.getProperty("java.class.path", ""))
                    .forEach(jar -> output.note("otedama-pool: " + jar));
            PluginVersions.requireOneOfEach(PoolMain.class.getClassLoader());
            readChains();
        } catch (ConfigurationException e) {
            return explain(e);
        }
        List<CommandLine> commands = parsed.asCommandLineList();
        if (commands.get(commands.size() - 1).getCommand() instanceof ReadingCommand) {
            stop.onlyReads();
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static void readChains() {
        String named = System.getProperty(CHAINS);
        if (named != null) {
            Problems problems = new Problems(key -> CHAINS);
            Path file = problems.attempt(key -> key, () -> TypedPath.parse(named));
            problems.throwIfAny();
            CoreNode.builder().chains(Objects.requireNonNull(file));
        }
    }

    /** What is expected to go wrong gets a sentence, not a stack trace. */
    private int explain(Exception e) {
        if (e instanceof ConfigurationException wrong) {
            Problems.list(output, wrong.problems());
            return ExitCode.CONFIGURATION;
        }
        if (e instanceof PoolException) {
            output.note("otedama-pool: " + e.getMessage());
            return ExitCode.FAILURE;
        }
        LoggerFactory.getLogger(PoolMain.class).error("this should not have happened", e);
        return ExitCode.FAILURE;
    }

    /** From the jar's manifest. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = PoolMain.class.getPackage().getImplementationVersion();
            return new String[] {"otedama-pool " + (version == null ? "(development)" : version)};
        }
    }
}
