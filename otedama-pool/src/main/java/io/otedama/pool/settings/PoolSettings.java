package io.otedama.pool.settings;

import io.otedama.PoolConfig;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.gateway.notify.NotifyTarget;
import io.otedama.node.CoreNodeBuilder;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.payout.PayoutTerms;
import io.otedama.pow.ProofOfWork;
import io.otedama.storage.journal.Durability;
import io.otedama.stratum.StratumPort;
import io.otedama.stratum.template.TemplateProviderConfig;
import io.otedama.stratum.transport.StratumLimits;
import java.net.InetSocketAddress;
import java.nio.file.Path;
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
 * @param sessionStore where per-worker state is kept across restarts
 * @param store copy of the journal for questions; null: a file in {@code data}
 * @param wallet pays what is owed, null: nobody does
 * @param merged coins that are mined along
 * @param emptyBlocks on a new block miners begin without transactions, until a node has built a template
 * @param federation other pools, null: none
 * @param replica the machines that run this pool together; null: this one alone
 * @param notifyTargets who hears of blocks, payments and trouble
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
        SessionStoreType sessionStore,
        @Nullable StoreServer store,

        @Nullable PayingWallet wallet,
        List<MergedSettings> merged,

        boolean emptyBlocks,
        StratumLimits limits,

        @Nullable FederationSettings federation,
        @Nullable ReplicaSettings replica,
        List<NotifyTarget> notifyTargets,
        PluginSettings plugins) {
    static final String DEFAULT_LISTEN = "127.0.0.1:3333";

    public PoolSettings {
        nodes = List.copyOf(nodes);
        zmq = List.copyOf(zmq);
        merged = List.copyOf(merged);
        notifyTargets = List.copyOf(notifyTargets);
    }

    /** The default settings, which have no node and no payout address yet. */
    public static PoolSettings defaults() {
        return builder().build();
    }

    /** Returns a builder that starts from the defaults. */
    public static PoolSettingsBuilder builder() {
        return new PoolSettingsBuilder();
    }

    /** Returns a builder that starts from these settings. */
    public PoolSettingsBuilder toBuilder() {
        return new PoolSettingsBuilder(this);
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

    private List<PoolConfig.Merged> mergedCoins(boolean wallets) {
        return merged.stream()
                .map(coin -> new PoolConfig.Merged(
                        coin.key(), coin.chain(), coin.address(), wallets && coin.wallet() != null))
                .toList();
    }

    private List<ConfigProblem> problems(@Nullable Network chain, boolean wallets) {
        return engine.problems(chain, wallets && wallet != null, mergedCoins(wallets)).stream()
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
