package io.otedama.examples.settings;

import io.otedama.chain.Difficulty;
import io.otedama.examples.input.ListenAddress;
import io.otedama.examples.input.Problems;
import io.otedama.gateway.notify.NotifyTarget;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.payout.PayoutTerms;
import io.otedama.pipeline.PipelineConfig;
import io.otedama.pow.ProofOfWork;
import io.otedama.security.GuardConfig;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Everything a user can set, checked as far as that is possible without the network. Immutable; shows no secret.
 *
 * @param nodes in order of preference
 * @param zmq block notifications of the nodes
 * @param templateProvider gives the work, null: the nodes themselves
 * @param address where every reward goes
 * @param listen for miners; port 0 takes a free one
 * @param ports what is beside {@code listen}: further ports, TLS, load balancers
 * @param sv2 null: Stratum V1 alone
 * @param http for people and their tools; null: nowhere
 * @param algorithm null: the network's
 * @param data directory for the journal and raw blocks; null: the journal is in memory, and no blocks are kept
 * @param durability of the journal in {@code data}
 * @param journal what it keeps
 * @param store copy of the journal for questions; null: a file in {@code data}
 * @param maturity confirmations from which a found block counts as mature; 0: as the chain has it
 * @param wallet pays what is owed, null: nobody does
 * @param merged coins that are mined along
 * @param payout how rewards are shared out, null: everything goes to {@code address}
 * @param startTimeout until the nodes must have given work
 * @param workTimeout without valid work for so long the miners' ports are closed until there is some; 0: never
 * @param emptyBlocks on a new block miners begin without transactions, until a node has built a template
 * @param guard who is let in, and what happens to those who misbehave
 * @param federation other pools, null: none
 * @param replica the machines that run this pool together; null: this one alone
 * @param news who hears of blocks, payments and trouble
 */
public record PoolSettings(
        List<NodeEndpoint> nodes,
        List<String> zmq,
        @Nullable TemplateProviderConfig templateProvider,
        String address,
        InetSocketAddress listen,
        PortSettings ports,
        @Nullable Sv2Port sv2,
        @Nullable HttpPort http,
        @Nullable ProofOfWork algorithm,
        ShareDifficulty difficulty,
        @Nullable Path data,
        Durability durability,
        JournalSettings journal,
        @Nullable StoreServer store,
        int maturity,
        @Nullable PayoutTerms payout,
        @Nullable PayingWallet wallet,
        List<MergedSettings> merged,
        String coinbaseTag,
        Duration startTimeout,
        Duration workTimeout,
        boolean emptyBlocks,
        StratumLimits limits,
        GuardConfig guard,
        PipelineConfig pipeline,
        @Nullable FederationSettings federation,
        @Nullable ReplicaSettings replica,
        List<NotifyTarget> news) {
    private static final int MAX_SECONDS = 86_400;
    static final String DEFAULT_LISTEN = "127.0.0.1:3333";

    public PoolSettings {
        nodes = List.copyOf(nodes);
        zmq = List.copyOf(zmq);
        merged = List.copyOf(merged);
        news = List.copyOf(news);
        Problems problems = new Problems(key -> key);
        requireSeconds(problems, "startTimeout", startTimeout, 1, "");
        requireSeconds(problems, "workTimeout", workTimeout, 0, ", or 0 for never");
        problems.throwIfAny();
    }

    private static void requireSeconds(Problems problems, String key, Duration wait, int least, String or) {
        if (wait.toSeconds() < least || wait.toSeconds() > MAX_SECONDS) {
            problems.add(key, "is " + wait.toSeconds() + " seconds", "Use 1 to " + MAX_SECONDS + or);
        }
    }

    /** Of a pool that has no node and no address yet. */
    public static PoolSettings defaults() {
        return new PoolSettings(
                List.of(),
                List.of(),
                null,
                "",
                ListenAddress.parse(DEFAULT_LISTEN),
                PortSettings.PLAIN,
                null,
                null,
                null,
                ShareDifficulty.DEFAULT,
                null,
                Durability.EVERY_BATCH,
                JournalSettings.DEFAULT,
                null,
                0,
                null,
                null,
                List.of(),
                "/Otedama/",
                Duration.ofSeconds(60),
                Duration.ofMinutes(5),
                true,
                StratumLimits.defaults(),
                GuardConfig.defaults(),
                PipelineConfig.forCores(Runtime.getRuntime().availableProcessors()),
                null,
                null,
                List.of());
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

    /** Where others connect, by key, but for HTTP. What two protocols share is named once. */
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
    }

    /** Null when none is set. */
    public @Nullable String algorithmName() {
        return algorithm == null ? null : algorithm.name();
    }
}
