package io.otedama.pool.demo;

import io.otedama.chain.Network;
import io.otedama.internal.HostPorts;
import io.otedama.pool.console.PoolCommand;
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

/** A whole pool with a chain and miners of its own. */
@Command(
        name = "demo",
        defaultValueProvider = DemoCommand.Defaults.class,
        description = "Mines a chain of its own in this process: nothing to install, nothing to configure.",
        footer = {
            "",
            "Connect miners of your own to the address it listens on, with any user name (with --payout: an address of"
                    + " its chain).",
            "Its last line is 'demo: blocks=N accepted=A rejected=R paid=P', P in base units."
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
            description =
                    "CPU miners with one thread each, every second one over Stratum V2; 0: only those that connect."
                            + " Default 2.")
    private int miners;

    @Option(
            names = "--maturity",
            paramLabel = "N",
            description =
                    "Confirmations after which this chain lets a reward be spent, 1 to 100. Default: that of the chain"
                            + " in --data, else 100.")
    private @Nullable Integer maturity;

    @Option(
            names = "--blocks",
            paramLabel = "N",
            description = "Ends when the chain has taken N more blocks of the pool. Default: on SIGINT or SIGTERM.")
    private @Nullable Integer blocks;

    @Option(
            names = "--pools",
            paramLabel = "N",
            defaultValue = "1",
            description =
                    "Pools, each with a chain, a page and miners of its own; from 2 on a federation keeps the chains"
                            + " equal. Each takes the next port. Default 1.")
    private int pools;

    @Option(
            names = "--members",
            paramLabel = "N",
            defaultValue = "1",
            description =
                    "Runs the pool on N machines, each a process here, 3 to 7: kill the one that leads, and another"
                            + " goes on. Default 1.")
    private int members;

    @Option(
            names = "--merged",
            description =
                    "Mines a second chain along, Namecoin's beside sha256d, Dogecoin's beside scrypt, and pays miners"
                            + " both coins. Without --payout: pplns.")
    private boolean merged;

    @Override
    public Integer call() {
        DemoSettings settings = settings();
        output().note("otedama-pool: starts a chain, a pool and its miners; this takes some seconds");
        if (members > 1) {
            Object payout = options.options().get("payout");
            return new DemoMembers(settings, members, payout == null ? null : payout.toString(), output(), stop())
                    .run();
        }
        return pools == 1
                ? new Demo(settings, output(), stop()).run()
                : new DemoFederation(settings, pools, output(), stop()).run();
    }

    /** What the demo needs to be told, unlike other pools. */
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
        if (members != 1) {
            requireWithin(problems, "members", members, DemoMembers.LEAST, DemoMembers.MOST);
            if (merged
                    || pools > 1
                    || Stream.of("data", "login", "listeners", "metrics").anyMatch(options.options()::containsKey)) {
                problems.add("members", "stands beside --pools, --merged, --data or a plug-in", "Leave those out");
            }
        }
        if (options.options().containsKey("login") && miners > 0) {
            problems.add("login", "would not know the demo's own miners", "Add --miners 0, and connect yours");
        }
        if (merged && pools > 1) {
            problems.add("merged", "stands beside --pools", "Use one of the two");
        }
        Section document = new Section("", document(), problems, new EnvironmentText(System::getenv));
        PoolSettings pool = new SettingsReader(document, problems, null).read();
        checkPorts(problems, pool);
        problems.throwIfAny();
        return new DemoSettings(pool, miners, maturity, merged, blocks == null ? 0 : blocks, 0);
    }

    /** As a settings file would say it. The chain that it names is made later. */
    private Map<String, Object> document() {
        Map<String, Object> document = options.options();
        document.put("nodes", "http://demo:demo@127.0.0.1:1");
        document.put("address", DemoChain.BITCOIN_ADDRESS);
        if (document.containsKey("authorityKey") || Sv2Port.isPossible()) {
            document.putIfAbsent("sv2", document.get("listen"));
        }
        if (merged) {
            document.putIfAbsent("payout", "pplns");
        }
        return document;
    }

    private static void requireWithin(Problems problems, String key, @Nullable Integer value, int least, int most) {
        if (value != null && (value < least || value > most)) {
            problems.add(key, "is " + value, "Use " + least + " to " + most);
        }
    }

    private void checkPorts(Problems problems, PoolSettings pool) {
        Sv2Port sv2 = pool.sv2();
        HttpPort http = pool.http();
        Stream.of(pool.listen(), http == null ? null : http.listen(), sv2 == null ? null : sv2.listen())
                .filter(Objects::nonNull)
                .filter(address -> address.getPort() + Math.max(pools, members) - 1 > HostPorts.MAX_PORT)
                .findFirst()
                .ifPresent(address -> problems.add(
                        "pools",
                        "needs " + pools + " ports from " + address.getPort() + " on",
                        "Choose a lower port, or port 0 for free ones"));
    }
}
