package io.otedama.pool.init;

import io.otedama.chain.Address;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.error.NodeException;
import io.otedama.internal.HostPorts;
import io.otedama.node.rpc.UnauthorizedException;
import io.otedama.operation.Operation;
import io.otedama.operation.PrintedCommand;
import io.otedama.pool.check.PoolCheck;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.PoolCommand;
import io.otedama.pool.console.ReadingCommand;
import io.otedama.pool.console.ShellCommand;
import io.otedama.pool.init.Dialogue.Question;
import io.otedama.pool.input.ListenAddress;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.TypedPath;
import io.otedama.pool.settings.DefaultSettings;
import io.otedama.pool.settings.PoolOptions;
import io.otedama.traits.FamilyTraits;
import io.otedama.traits.FamilyTraits.Feature;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code init} command: finds a running node or takes an upstream pool, asks who gets the rewards, then writes and
 * checks a settings file.
 */
@Command(
        name = "init",
        description = "Finds the node on this host, asks a few questions, and writes and checks pool.yaml.",
        footer = {
            "",
            "Examples:",
            "  init",
            "  init --yes --mode solo",
            "  init --yes --mode shared --scheme pplns --fee 1 --wallet otedama",
            "  init --mode hosting",
            "  init --node http://user:password@192.168.1.20:8332",
            "  init --upstream stratum+tcp://pool.example:3333 --user farm.otedama",
            "",
            "Never scans a network, edits a daemon's configuration or overwrites a file.",
            "",
            "Manual: docs/guides/nodes.md#how-init-finds-the-node"
        })
public final class InitCommand extends PoolCommand implements ReadingCommand {
    private static final int STRATUM_PORT = 3333;
    private static final int HTTP_PORT = 8080;

    /** The number of ports, from the default upwards, that are tried to find a free one. */
    private static final int MAX_PORTS_TO_TRY = 20;

    @Option(
            names = {"-y", "--yes"},
            description = "Ask nothing, and use the default of every option that is not given.")
    private boolean yes;

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            description = "Who gets a block's reward: solo (its finder), own (always --address), shared (all"
                    + " miners, by recent work) or hosting (named customers, from what --upstream pays)."
                    + " Default: solo, or shared with --scheme. With --yes, hosting needs --upstream, --user,"
                    + " --wallet and --backup-to.")
    private @Nullable String mode;

    @Option(
            names = "--scheme",
            paramLabel = "NAME",
            description = "The payout scheme of a shared or hosting pool, such as pplns or pplns:window=4. Default:"
                    + " tides, or pplns for hosting. Give the fee with --fee. For pplns, underfull=scale is"
                    + " added.")
    private @Nullable String scheme;

    @Option(
            names = "--address",
            paramLabel = "ADDR",
            description = "The pool's address. Not needed for solo without a fee, or with --wallet.")
    private @Nullable String address;

    @Option(
            names = "--fee",
            paramLabel = "PERCENT",
            description =
                    "The pool's fee in percent, with at most two decimals. Above 10 it needs a %% sign. Default 0.")
    private @Nullable String fee;

    @Option(
            names = "--chain",
            paramLabel = "NAME",
            description = "The chain to mine, such as bitcoin or litecoin, if several nodes are running or with"
                    + " --upstream. Default: that of the only node, or bitcoin with --upstream.")
    private @Nullable String chain;

    @Option(
            names = "--node-dir",
            paramLabel = "DIR",
            description = "The daemon's data directory, if it was started with -datadir.")
    private @Nullable Path nodeDirectory;

    @Option(
            names = "--node-conf",
            paramLabel = "FILE",
            description = "The daemon's configuration file, if it was started with -conf.")
    private @Nullable Path nodeConfig;

    @Option(
            names = "--node",
            paramLabel = "URL",
            description = "Use this node instead of looking for one: http://user:password@host:port.")
    private @Nullable String node;

    @Option(names = "--cookie", paramLabel = "FILE", description = "The .cookie file of a --node without credentials.")
    private @Nullable Path cookie;

    @Mixin
    private final WalletQuestions wallet = new WalletQuestions();

    @Mixin
    private final UpstreamQuestions upstreams = new UpstreamQuestions();

    @Mixin
    private final BackupQuestion backupQuestion = new BackupQuestion();

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "Address of the Stratum port. Default 0.0.0.0:3333, or the next free port.")
    private @Nullable String listen;

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            description = "Address of the dashboard, or off. Default 0.0.0.0:8080, or the next free port.")
    private @Nullable String http;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The pool's data directory. Default: otedama-data next to the settings file.")
    private @Nullable Path data;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "The settings file to write. Default ./pool.yaml.")
    private Path file = DefaultSettings.LOCAL_FILE;

    private final UserAccount account;
    private final BufferedReader input;

    public InitCommand() {
        this(UserAccount.current(), new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset())));
    }

    InitCommand(UserAccount account, BufferedReader input) {
        this.account = account;
        this.input = input;
    }

    @Override
    public Integer call() {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            return fail(
                    ExitCode.CONFIGURATION,
                    file + " already exists, and init never overwrites a file. Start that pool with "
                            + onNewFile(Operation.RUN.command()) + ", or name a new file with --config");
        }
        rejectContradictions();
        Path directory =
                TypedPath.requireAnchored("--config", file).toAbsolutePath().resolveSibling("");
        // Fail early, before a wallet is created for nothing.
        if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw cannotCreate("no writable directory");
        }
        InetSocketAddress stratum = listenAddress("--listen", listen, STRATUM_PORT);
        InetSocketAddress dashboard = "off".equalsIgnoreCase(http) ? null : listenAddress("--http", http, HTTP_PORT);
        Dialogue dialogue = new Dialogue(output(), yes ? null : input, output().isTerminal() ? System.console() : null);

        backupQuestion.checkOption(yes && isHostingByOption());
        PoolPlan plan;
        try {
            plan = isWithoutNode()
                    ? planWithoutNode(dialogue, stratum, dashboard)
                    : planWithNode(dialogue, stratum, dashboard);
        } catch (NodeException e) {
            int code = e instanceof UnauthorizedException ? ExitCode.CONFIGURATION : ExitCode.FAILURE;
            return fail(code, e.problem() + ". " + e.remedy());
        }
        List<String> backup = backupQuestion.ask(dialogue, plan.mode());
        write(plan.yaml() + (backup.isEmpty() ? "" : "\n" + String.join("\n", backup) + "\n"));
        plan.payments().advice().forEach(this::printLines);
        output().note("Wrote " + file);
        if (BackupQuestion.hasKey(backup)) {
            output().note("Keep a copy of it on another host: it has the key that a restore of the backup needs");
        }
        try {
            new PoolCheck(PoolOptions.ofFile(file), output()).run();
        } catch (ConfigurationException e) {
            plan.upstreams().instructions().forEach(output()::printResult);
            output().note("Fix the following, then run: "
                    + onNewFile(Operation.CHECK.command()).line());
            throw e;
        }
        Optional.ofNullable(plan.node()).ifPresent(found -> found.advice().forEach(this::printLines));
        output().printResult("");
        output().printResult(
                        "Start the pool: " + onNewFile(Operation.RUN.command()).line());
        new MinerInstructions(plan, LanAddresses.ofThisHost()).lines().forEach(output()::printResult);
        return ExitCode.OK;
    }

    private boolean isHostingByOption() {
        return mode != null && Mode.parse(mode.strip()) == Mode.HOSTING;
    }

    private boolean isWithoutNode() {
        return upstreams.hasUpstream() && !isHostingByOption();
    }

    private void rejectContradictions() {
        upstreams.rejectContradictions(isHostingByOption());
        if (isWithoutNode()
                && Stream.of(node, cookie, nodeDirectory, nodeConfig, mode, scheme, fee, address)
                        .anyMatch(Objects::nonNull)) {
            throw new ConfigurationException(
                    "--upstream",
                    "sets up a pool without a node, so it takes no --mode, --scheme, --fee, --address or node option",
                    "Remove those, use --mode hosting to share what that pool pays, or use --mode own --backup URL to fail over from your node to that pool");
        }
        if (cookie != null && node == null) {
            throw new ConfigurationException(
                    "--cookie", "has no effect without --node", "Add the --node that the cookie belongs to");
        }
        if (node != null && (nodeDirectory != null || nodeConfig != null)) {
            throw new ConfigurationException(
                    "--node", "cannot be combined with --node-dir or --node-conf", "Give one or the other");
        }
    }

    private FoundNode findNode(Dialogue dialogue) {
        NodeSearch search = new NodeSearch(account, dialogue);
        if (node != null) {
            return choose(dialogue, List.of(connect(search, node)));
        }
        List<Installation> installations = nodeDirectory == null && nodeConfig == null
                ? account.installations()
                : List.of(Installation.fromOptions(nodeDirectory, nodeConfig, account));
        installations.forEach(search::search);
        search.failures().forEach(this::printLines);
        if (!search.found().isEmpty()) {
            return choose(dialogue, search.found());
        }
        if (installations.isEmpty()) {
            printLines("No daemon has a data directory in its default place, such as "
                    + account.dataDirectories(DaemonKind.BITCOIN).get(0));
        }
        throw new NodeException(
                "no usable node was found",
                "Start one and run " + Operation.INIT.command()
                        + " again. For another data directory add --node-dir DIR, and for a"
                        + " node on another host --node http://user:password@HOST:PORT. "
                        + (isHostingByOption()
                                ? "A hosting pool needs one for its wallet, and to value its customers' work"
                                : "To mine at another pool without a node, add --upstream URL"),
                null);
    }

    private FoundNode connect(NodeSearch search, String url) {
        return asOption("--node", () -> search.connect(RpcLogin.of(url.strip(), cookie)));
    }

    private FoundNode choose(Dialogue dialogue, List<FoundNode> nodes) {
        if (nodes.size() == 1 && chain == null) {
            return nodes.get(0);
        }
        String all = nodes.stream().map(FoundNode::description).collect(Collectors.joining(", "));
        if (chain == null && !dialogue.isInteractive()) {
            throw new ConfigurationException("--chain", "is missing, and there are several nodes: " + all, "Name one");
        }
        String menu = IntStream.range(0, nodes.size())
                .mapToObj(i -> "  " + (i + 1) + ") " + nodes.get(i).description() + "\n")
                .collect(Collectors.joining());
        return dialogue.ask(
                new Question("--chain", "Several nodes are running:\n" + menu + "Mine with", "1"),
                chain,
                answer -> IntStream.range(0, nodes.size())
                        .filter(i -> answer.equals(String.valueOf(i + 1))
                                || answer.equalsIgnoreCase(nodes.get(i).chain().name()))
                        .mapToObj(nodes::get)
                        .findFirst()
                        .orElseThrow(() -> new ConfigurationException(
                                "--chain", "no running node is on '" + answer + "'", "Choose from " + all)));
    }

    private PoolPlan planWithoutNode(
            Dialogue dialogue, InetSocketAddress stratum, @Nullable InetSocketAddress dashboard) {
        wallet.rejectContradictions(Mode.OWN);
        Network network = dialogue.ask(
                new Question("--chain", "The chain that the upstream pool mines", Network.BITCOIN.name()),
                chain,
                InitCommand::parseChain);
        UpstreamPlan pools = upstreams.ask(dialogue, network, null);
        return new PoolPlan(
                network,
                null,
                pools,
                Mode.OWN,
                Mode.OWN.defaultScheme(),
                BigDecimal.ZERO,
                PaymentPlan.withoutWallet(null),
                stratum,
                dashboard,
                dataDirectory());
    }

    private static Network parseChain(String name) {
        return Network.named(name.toLowerCase(Locale.ROOT))
                .filter(network -> FamilyTraits.of(network).supports(Feature.GUIDED_SETUP))
                .orElseThrow(() -> new ConfigurationException(
                        "--chain",
                        "'" + name + "' is not a known Bitcoin-like chain",
                        "Use a name from docs/reference/chains.md, such as litecoin"));
    }

    private PoolPlan planWithNode(Dialogue dialogue, InetSocketAddress stratum, @Nullable InetSocketAddress dashboard) {
        FoundNode found = findNode(dialogue);
        output().note("Found a node: " + found.description());
        Mode chosen = dialogue.ask(
                new Question(
                        "--mode",
                        "Who gets the reward of a block?\n" + Mode.menu() + "Mode",
                        scheme == null ? "solo" : "shared"),
                mode,
                Mode::parse);
        wallet.rejectContradictions(chosen);
        SchemeChoice payout = schemeFor(chosen);
        if (chosen == Mode.HOSTING) {
            return planHosting(dialogue, found, payout, stratum, dashboard);
        }
        if (chosen != Mode.OWN && upstreams.hasBackup()) {
            throw new ConfigurationException(
                    "--backup",
                    "would pay you, not the miners that mode " + chosen + " pays",
                    "Use --mode own, or share the backup pool's payments as in docs/guides/upstream-earnings.md");
        }
        if (chosen == Mode.OWN && fee != null && PoolPlan.parseFee(fee.strip()).signum() > 0) {
            throw new ConfigurationException(
                    "--fee", "has no effect when every reward goes to your own address", "Use --mode solo or shared");
        }
        BigDecimal percent = chosen == Mode.OWN
                ? BigDecimal.ZERO
                : dialogue.ask(new Question("--fee", "Pool fee in percent", "0"), fee, PoolPlan::parseFee);
        boolean needsAddress = chosen == Mode.OWN || percent.signum() > 0 || address != null;
        PaymentPlan payments = chosen == Mode.SHARED
                ? wallet.ask(dialogue, found, address, payout)
                : PaymentPlan.withoutWallet(needsAddress ? askForAddress(dialogue, chosen, found.chain()) : null);
        UpstreamPlan backup =
                chosen == Mode.OWN ? upstreams.ask(dialogue, found.chain(), payments.address()) : UpstreamPlan.NONE;
        return new PoolPlan(
                found.chain(), found, backup, chosen, payout, percent, payments, stratum, dashboard, dataDirectory());
    }

    private SchemeChoice schemeFor(Mode chosen) {
        if (scheme == null) {
            return chosen.defaultScheme();
        }
        if (!chosen.keepsBalances()) {
            throw new ConfigurationException(
                    "--scheme",
                    "has no effect, because mode " + chosen + " shares no rewards",
                    "Remove it, or use --mode shared or hosting");
        }
        return SchemeChoice.parse(scheme);
    }

    private PoolPlan planHosting(
            Dialogue dialogue,
            FoundNode found,
            SchemeChoice payout,
            InetSocketAddress stratum,
            @Nullable InetSocketAddress dashboard) {
        if (address != null) {
            throw new ConfigurationException(
                    "--address", "has no effect, because the upstream pays a new address of the wallet", "Remove it");
        }
        BigDecimal percent =
                dialogue.ask(new Question("--fee", "Your commission in percent", "0"), fee, PoolPlan::parseFee);
        List<UpstreamPlan.Entry> logins = upstreams.askForHosting(dialogue, found.chain());
        NodeWallets wallets = new NodeWallets(found.endpoint());
        String name = wallet.askForName(dialogue, wallets);
        wallets.open(name);
        // Each pool gets an address of its own, or their payments could not be told apart.
        List<UpstreamPlan.Entry> pools = logins.stream()
                .map(pool -> UpstreamQuestions.payingTo(pool, wallets.newAddress(name)))
                .toList();
        return new PoolPlan(
                found.chain(),
                found,
                UpstreamPlan.probe(found.chain(), pools.get(0), pools.size() > 1 ? pools.get(1) : null),
                Mode.HOSTING,
                payout,
                percent,
                new PaymentPlan(null, wallets.url(name), false, wallets.advice()),
                stratum,
                dashboard,
                dataDirectory());
    }

    private Path dataDirectory() {
        return Objects.requireNonNullElse(data, file.resolveSibling("otedama-data"))
                .toAbsolutePath()
                .normalize();
    }

    private String askForAddress(Dialogue dialogue, Mode chosen, Network network) {
        String purpose = chosen == Mode.OWN ? "the rewards" : "the fee";
        return dialogue.ask(
                new Question("--address", "Your " + network.name() + " address, for " + purpose, null),
                address,
                text -> {
                    var unused = Address.ofSetting("--address", text, network);
                    return text;
                });
    }

    /**
     * Returns the address given in an option, or else the first free port on all interfaces, starting at the default
     * port.
     */
    private static InetSocketAddress listenAddress(String option, @Nullable String optionValue, int defaultPort) {
        if (optionValue != null) {
            InetSocketAddress chosen = asOption(option, () -> ListenAddress.parse(optionValue));
            if (chosen.getPort() == 0) {
                throw new ConfigurationException(
                        option,
                        "has port 0, which would change at every start",
                        "Give a fixed port, such as " + defaultPort);
            }
            return chosen;
        }
        List<InetSocketAddress> candidates = IntStream.range(defaultPort, defaultPort + MAX_PORTS_TO_TRY)
                .mapToObj(port -> ListenAddress.parse("0.0.0.0:" + port))
                .toList();
        return candidates.stream().filter(InitCommand::isFree).findFirst().orElse(candidates.get(0));
    }

    private static boolean isFree(InetSocketAddress address) {
        try {
            HostPorts.requireFree(address);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Runs a settings parser, and reports its errors under the name of a command-line option. */
    static <T> T asOption(String option, Supplier<T> parser) {
        Problems problems = new Problems(key -> option);
        T value = problems.attempt(key -> option, parser);
        problems.throwIfAny();
        return Objects.requireNonNull(value);
    }

    /** Writes the settings file, accessible only to its owner because it may hold passwords. */
    private void write(String yaml) {
        try {
            if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
                Files.createFile(
                        file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            } else {
                Files.createFile(file);
            }
            Files.writeString(file, yaml);
        } catch (IOException e) {
            throw cannotCreate(e.getClass().getSimpleName());
        }
    }

    private ConfigurationException cannotCreate(String reason) {
        return new ConfigurationException(
                "--config",
                file.toAbsolutePath() + " cannot be created (" + reason + ")",
                "Name a new file in an existing directory that this user may write to");
    }

    private void printLines(String text) {
        text.lines().forEach(output()::note);
    }

    /** Returns the command line that runs a command on the new file, in the form in which this process was started. */
    private PrintedCommand onNewFile(PrintedCommand command) {
        return (file.equals(DefaultSettings.LOCAL_FILE) ? command : command.with("--config", file))
                .startedAs(ShellCommand.program());
    }
}
