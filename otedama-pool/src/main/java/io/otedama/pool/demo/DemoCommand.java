package io.otedama.pool.demo;

import io.otedama.chain.Network;
import io.otedama.internal.HostPorts;
import io.otedama.pool.console.PoolCommand;
import io.otedama.pool.console.PoolLogName;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import io.otedama.pool.settings.HttpPort;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.SettingsReader;
import io.otedama.pool.settings.SharedOptions;
import io.otedama.pool.settings.Sv2Port;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** The {@code demo} command: a complete pool with its own regtest chain and CPU miners. */
@Command(
        name = "demo",
        defaultValueProvider = DemoCommand.Defaults.class,
        description = "Runs a pool with a built-in test chain and CPU miners. Needs no node and no " + "configuration.",
        footer = {
            "",
            "Some defaults differ from those of a real pool. Stratum V2 shares the port of --listen,"
                    + " the algorithm is sha256d, and nothing is stored without --data, which also keeps the"
                    + " chain for the next demo. With --payout, a built-in wallet pays the miners. --login needs"
                    + " --miners 0.",
            "",
            "You can connect your own miners to the address that it prints, with any user name (with "
                    + "--payout, a regtest address or a named account).",
            "The last line of output is 'demo: blocks=N accepted=A rejected=R paid=P', with P in " + "base units.",
            "",
            "Examples:",
            "  demo --blocks 3",
            "  demo --payout pplns --maturity 2 --data pool"
        })
public final class DemoCommand extends PoolCommand {
    private static final int MAX_MINERS = 256;
    private static final int MAX_BLOCKS = 100_000;

    @Mixin
    private final SharedOptions options = new SharedOptions();

    @Option(
            names = "--miners",
            paramLabel = "N",
            defaultValue = "2",
            description = "Number of built-in single-threaded CPU miners, at most 256; every second one uses"
                    + " Stratum V2. Use 0 to connect only your own. Default 2.")
    private int miners;

    @Option(
            names = "--maturity",
            paramLabel = "N",
            description = "Coinbase maturity of the demo chain, 1 to 100 confirmations. Default: that of the chain "
                    + "in --data, else 100.")
    private @Nullable Integer maturity;

    @Option(
            names = "--blocks",
            paramLabel = "N",
            description = "Exit after the pool has found N more blocks. Default: run until SIGINT or SIGTERM.")
    private @Nullable Integer blocks;

    @Option(
            names = "--pools",
            paramLabel = "N",
            defaultValue = "1",
            description = "Number of pools, at most 8, each with its own chain, dashboard and miners on consecutive"
                    + " ports. Two or more form a federation that relays blocks between the chains. Default 1.")
    private int pools;

    @Option(
            names = "--members",
            paramLabel = "N",
            defaultValue = "1",
            description = "Run the pool as a high-availability cluster of N local processes, 3 to 7. Kill the "
                    + "leader to watch a failover. Default 1.")
    private int clusterNodes;

    @Option(
            names = "--regions",
            paramLabel = "N",
            defaultValue = "0",
            description = "Add N regional servers, at most 8, on the following Stratum ports. The miners connect to"
                    + " them, and the main pool books their shares. Needs no Kafka. --payout then defaults to"
                    + " pplns. Default 0.")
    private int regions;

    @Option(
            names = "--merged",
            description = "Merge-mine a second chain (Namecoin with sha256d, Dogecoin with scrypt) and pay miners "
                    + "in both coins. --payout then defaults to pplns.")
    private boolean merged;

    @Override
    public Integer call() {
        DemoSettings settings = settings();
        output().note("otedama: starting a chain, a pool and miners; this takes a few seconds");
        if (clusterNodes > 1) {
            Object payout = options.options().get("payout");
            return new DemoCluster(
                            settings, clusterNodes, payout == null ? null : payout.toString(), output(), stopSignal())
                    .run();
        }
        if (regions > 0) {
            PoolLogName.install();
            if (settings.pool().data() == null) {
                return DemoRun.inTemporaryDirectory(
                        home -> new Demo(settings.withData(home), regions, output(), stopSignal()).run());
            }
        }
        return pools == 1
                ? new Demo(settings, regions, output(), stopSignal()).run()
                : new DemoFederation(settings, pools, output(), stopSignal()).run();
    }

    /** The demo's own default settings, where they differ from those of {@code run}. */
    static final class Defaults implements IDefaultValueProvider {
        @Override
        public @Nullable String defaultValue(ArgSpec option) {
            String name = option instanceof OptionSpec named ? named.longestName() : "";
            return switch (name) {
                case "--listen" -> "127.0.0.1:3333";
                case "--algorithm" -> "sha256d";
                default -> null;
            };
        }
    }

    private DemoSettings settings() {
        Problems problems = new Problems(key -> options.written(key).replaceFirst("^(?!--)", "--"));
        requireWithin(problems, "miners", miners, 0, MAX_MINERS);
        requireWithin(problems, "blocks", blocks, 1, MAX_BLOCKS);
        requireWithin(problems, "maturity", maturity, 1, Network.COINBASE_MATURITY);
        requireWithin(problems, "pools", pools, 1, DemoFederation.MAX_POOLS);
        requireWithin(problems, "regions", regions, 0, DemoRegions.MAX_REGIONS);
        if (regions > 0
                && (pools > 1
                        || clusterNodes > 1
                        || Stream.of("listeners", "metrics").anyMatch(options.options()::containsKey))) {
            problems.add(
                    "regions",
                    "cannot be combined with --pools, --members, --listeners or --metrics",
                    "Leave those out");
        }
        if (clusterNodes != 1) {
            requireWithin(problems, "members", clusterNodes, DemoCluster.MIN_NODES, DemoCluster.MAX_NODES);
            if (merged
                    || pools > 1
                    || Stream.of("data", "login", "listeners", "metrics").anyMatch(options.options()::containsKey)) {
                problems.add(
                        "members", "cannot be combined with --pools, --merged, --data or a plug-in", "Leave those out");
            }
        }
        if (options.options().containsKey("login") && miners > 0) {
            problems.add(
                    "login", "would reject the demo's built-in miners", "Add --miners 0 and connect your own miners");
        }
        if (merged && pools > 1) {
            problems.add("merged", "cannot be combined with --pools", "Use one of the two");
        }
        Section document = new Section("", document(), problems, new EnvironmentText(System::getenv));
        PoolSettings pool = new SettingsReader(document, problems, null).read();
        checkPorts(problems, pool);
        problems.throwIfAny();
        return new DemoSettings(pool, miners, maturity, merged, blocks == null ? 0 : blocks, 0);
    }

    /**
     * Returns the options as a settings document. The node URL is a placeholder, because the chain is created later.
     */
    private Map<String, Object> document() {
        Map<String, Object> document = options.options();
        document.put("nodes", "http://demo:demo@127.0.0.1:1");
        document.put("address", DemoChain.BITCOIN_ADDRESS);
        if (document.containsKey("authorityKey") || Sv2Port.isSupported()) {
            document.putIfAbsent("sv2", document.get("listen"));
        }
        if (merged || regions > 0) {
            document.putIfAbsent("payout", "pplns");
        }
        return document;
    }

    private static void requireWithin(Problems problems, String key, @Nullable Integer value, int min, int max) {
        if (value != null && (value < min || value > max)) {
            problems.add(key, "is " + value, "Use " + min + " to " + max);
        }
    }

    private void checkPorts(Problems problems, PoolSettings pool) {
        int count = Math.max(regions + 1, Math.max(pools, clusterNodes));
        Sv2Port sv2 = pool.sv2();
        HttpPort http = pool.http();
        Stream.of(pool.listen(), http == null ? null : http.listen(), sv2 == null ? null : sv2.listen())
                .filter(Objects::nonNull)
                .filter(address -> address.getPort() + count - 1 > HostPorts.MAX_PORT)
                .findFirst()
                .ifPresent(address -> problems.add(
                        regions > 0 ? "regions" : "pools",
                        "needs " + count + " consecutive ports starting at " + address.getPort(),
                        "Choose a lower port, or port 0 for free ones"));
    }
}
