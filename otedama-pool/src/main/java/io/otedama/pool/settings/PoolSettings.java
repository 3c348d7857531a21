package io.otedama.pool.settings;

import io.otedama.PoolConfig;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.gateway.notify.NotifyTarget;
import io.otedama.internal.RecordCopy;
import io.otedama.node.CoreNodeBuilder;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.input.ListenAddress;
import io.otedama.pool.input.Section;
import io.otedama.pow.ProofOfWork;
import io.otedama.session.PoissonVardiff;
import io.otedama.session.VardiffConfig;
import io.otedama.storage.journal.Durability;
import io.otedama.stratum.StratumPort;
import io.otedama.stratum.template.TemplateProviderConfig;
import io.otedama.stratum.transport.StratumLimits;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything a user can set, checked as far as that is possible without the network. Immutable; shows no secret.
 *
 * @param engine what the core knows and judges itself; its keys stand at the root of the file, too
 * @param nodes in order of preference
 * @param zmq block notifications of the nodes
 * @param templateProvider gives the work, null: the nodes themselves
 * @param listen for miners; port 0 takes a free one
 * @param ports what is beside {@code listen}: further ports, TLS, load balancers
 * @param sv2 null: Stratum V1 alone
 * @param http for people and their tools; null: nowhere
 * @param data directory for the journal and raw blocks; null: the journal is in memory, and no blocks are kept
 * @param durability of the journal in {@code data}
 * @param journal what it keeps
 * @param store copy of the journal for questions; null: a file in {@code data}
 * @param wallet pays what is owed, null: nobody does
 * @param merged coins that are mined along
 * @param emptyBlocks on a new block miners begin without transactions, until a node has built a template
 * @param federation other pools, null: none
 * @param replica the machines that run this pool together; null: this one alone
 * @param news who hears of blocks, payments and trouble
 * @param plugins login, listeners and metrics of third parties
 */
public record PoolSettings(
        PoolConfig engine,
        List<NodeEndpoint> nodes,
        List<String> zmq,
        @Nullable TemplateProviderConfig templateProvider,

        InetSocketAddress listen,
        PortSettings ports,
        @Nullable Sv2Port sv2,
        @Nullable HttpPort http,

        ShareDifficulty difficulty,
        @Nullable Path data,
        Durability durability,
        JournalSettings journal,
        @Nullable StoreServer store,

        @Nullable PayingWallet wallet,
        List<MergedSettings> merged,

        boolean emptyBlocks,
        StratumLimits limits,

        @Nullable FederationSettings federation,
        @Nullable ReplicaSettings replica,
        List<NotifyTarget> news,
        PluginSettings plugins) {
    static final String DEFAULT_LISTEN = "127.0.0.1:3333";

    public PoolSettings {
        nodes = List.copyOf(nodes);
        zmq = List.copyOf(zmq);
        merged = List.copyOf(merged);
        news = List.copyOf(news);
    }

    /** Of a pool that has no node and no address yet. */
    public static PoolSettings defaults() {
        return new PoolSettings(
                RecordCopy.with(PoolConfig.defaults(), Map.of("strictAlgorithm", true)),
                List.of(),
                List.of(),
                null,
                ListenAddress.parse(DEFAULT_LISTEN),
                PortSettings.PLAIN,
                null,
                null,
                ShareDifficulty.DEFAULT,
                null,
                Durability.EVERY_BATCH,
                JournalSettings.DEFAULT,
                null,
                null,
                List.of(),
                true,
                StratumLimits.defaults(),
                null,
                null,
                List.of(),
                PluginSettings.NONE);
    }

    /**
     * What the core finds wrong with them, under the keys of the file.
     *
     * @param chain that the daemons are on; null when none has told
     */
    public List<ConfigProblem> problems(@Nullable Network chain) {
        return problems(chain, true);
    }

    /** The same without a chain, and but for wallets: other commands read a file to which {@code run} adds the payout. */
    List<ConfigProblem> problemsAsWritten() {
        return problems(null, false);
    }

    private List<ConfigProblem> problems(@Nullable Network chain, boolean wallets) {
        List<PoolConfig.Merged> coins = merged.stream()
                .map(coin -> new PoolConfig.Merged(
                        coin.key(), coin.chain(), coin.address(), wallets && coin.wallet() != null))
                .toList();
        return engine.problems(chain, wallets && wallet != null, coins).stream()
                .map(p -> new ConfigProblem(key(p.key()), p.problem(), p.remedy()))
                .toList();
    }

    /** Where every reward goes. */
    public String address() {
        return Objects.requireNonNull(engine.payoutAddress());
    }

    /** How rewards are shared out; null: everything goes to {@link #address}. */
    public @Nullable PayoutTerms payout() {
        return engine.payout();
    }

    /** Every port for Stratum V1, that of {@code listen} first. */
    public List<StratumPort> stratumPorts() {
        return Stream.concat(Stream.of(StratumPort.of(listen)), ports.further().stream())
                .toList();
    }

    /** The key in a settings file of what the engine calls so. */
    public static String key(String engineKey) {
        return engineKey.equals("payoutAddress")
                ? "address"
                : engineKey
                        .replace("stratum.", "")
                        .replace("http.origins", "httpOrigins")
                        .replace("http.proxies", "httpProxies");
    }

    /** Where others connect, by key; HTTP only where somebody asked for its address. What two protocols share is named once. */
    public Map<String, InetSocketAddress> places() {
        Map<String, InetSocketAddress> places = new LinkedHashMap<>();
        places.put("listen", listen);
        if (sv2 != null && !sv2.listen().equals(listen)) {
            places.put("sv2", sv2.listen());
        }
        for (int i = 0; i < ports.further().size(); i++) {
            places.put("ports[" + i + "].listen", ports.further().get(i).listen());
        }
        if (federation != null && federation.listen() != null) {
            places.put("federation.listen", federation.listen());
        }
        if (http != null && http.chosen()) {
            places.put("http", http.listen());
        }
        return places;
    }

    /**
     * How hard shares are.
     *
     * @param fixed the same for everybody; null: follows each miner as {@code vardiff} says
     * @param min lowest share difficulty
     * @param max highest share difficulty; the network's is a ceiling in any case
     */
    public record ShareDifficulty(@Nullable Difficulty fixed, VardiffConfig vardiff, Difficulty min, Difficulty max) {
        private static final String KEY = "difficulty";

        /** Follows each miner. */
        public static final ShareDifficulty DEFAULT = of(VardiffConfig.defaults(), null, Difficulty.MAX);

        /** Follows each miner; without a minimum it is the policy's own. */
        public static ShareDifficulty of(VardiffConfig vardiff, @Nullable Difficulty min, Difficulty max) {
            Difficulty floor = min == null ? new PoissonVardiff(vardiff).floorDifficulty() : min;
            return new ShareDifficulty(null, vardiff, floor, max);
        }

        public static ShareDifficulty fixed(Difficulty difficulty) {
            return new ShareDifficulty(difficulty, VardiffConfig.defaults(), difficulty, difficulty);
        }

        /** The section as it is written. */
        private record Terms(
                @Nullable Difficulty fixed,
                @Nullable Difficulty start,
                @Nullable Difficulty min,
                @Nullable Difficulty max,
                Duration interval) {
            static final Terms UNSET = new Terms(null, null, null, null, VardiffConfig.DEFAULT_INTERVAL);
        }

        /** A number is fixed for everybody; a section has {@code start}, {@code min}, {@code max} and {@code interval}, or {@code fixed}. */
        static ShareDifficulty read(Section root) {
            if (root.isSection(KEY)) {
                return fromSection(root.section(KEY));
            }
            Difficulty fixed = root.difficulty(KEY);
            return fixed == null ? DEFAULT : ShareDifficulty.fixed(fixed);
        }

        private static ShareDifficulty fromSection(Section section) {
            Terms terms = section.record(Terms.UNSET);
            Difficulty max = terms.max() == null ? Difficulty.MAX : terms.max();
            for (String other : new String[] {"start", "min", "max", "interval"}) {
                if (section.has("fixed") && section.has(other)) {
                    section.wrong(other, "stands beside " + section.key("fixed"), "Remove one of the two");
                }
            }
            if (terms.min() != null && terms.min().compareTo(max) > 0) {
                section.wrong("min", terms.min() + " is above " + section.key("max") + " " + max, "Swap them");
            }
            VardiffConfig vardiff = section.attempt(
                    "interval",
                    () -> new VardiffConfig(
                            terms.interval(), terms.start() == null ? VardiffConfig.DEFAULT_START : terms.start()));
            if (terms.fixed() != null) {
                return ShareDifficulty.fixed(terms.fixed());
            }
            ShareDifficulty read =
                    ShareDifficulty.of(vardiff == null ? VardiffConfig.defaults() : vardiff, terms.min(), max);
            if (terms.min() == null && read.min().compareTo(max) > 0) {
                section.wrong(
                        "max",
                        max + " is far below the difficulty that miners start with, "
                                + read.vardiff().startDifficulty(),
                        "Write " + section.key("start") + " too, at most " + max);
            }
            return read;
        }
    }

    /** Null when none is set. */
    public @Nullable String algorithmName() {
        ProofOfWork algorithm = engine.algorithm();
        return algorithm == null ? null : algorithm.name();
    }

    /**
     * The daemons, for the algorithm that is set.
     *
     * @param notices where they tell of blocks, by ZMQ
     */
    public CoreNodeBuilder daemons(List<String> notices) {
        CoreNodeBuilder builder = NodeReader.builder(nodes, notices);
        String algorithm = algorithmName();
        return algorithm == null ? builder : builder.algorithm(algorithm);
    }
}
