package io.otedama.pool.settings;

import io.otedama.PoolConfig;
import io.otedama.chain.Network;
import io.otedama.error.ConfigProblem;
import io.otedama.gateway.notify.NotifyTarget;
import io.otedama.gateway.view.PoolSite;
import io.otedama.payout.PayoutTerms;
import io.otedama.pool.input.ListenAddress;
import io.otedama.pow.ProofOfWork;
import io.otedama.region.MainConfig;
import io.otedama.region.SharedSettings;
import io.otedama.storage.journal.Durability;
import io.otedama.stratum.StratumPort;
import io.otedama.stratum.transport.StratumLimits;
import io.otedama.upstream.WorkSources;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All settings of the runnable pool, validated as far as possible without network access. {@link SettingsReader}
 * creates them from a file and {@link PoolSettingsBuilder} in code. Immutable; {@code toString} reveals no secret.
 *
 * @param engine the settings that the core validates itself; in the file their keys are at the top level too
 * @param coin the primary coin's family, nodes and wallet
 * @param listen the address that miners connect to; port 0 picks a free port
 * @param ports additional Stratum ports, TLS and load balancers
 * @param sv2 the Stratum V2 settings; null to serve only Stratum V1
 * @param http null if HTTP is off
 * @param size how many miners the buffers and threads are dimensioned for
 * @param memory the memory that clients may cause
 * @param data directory for the journal and raw blocks; null: the journal is in memory, and no blocks are kept
 * @param durability of the journal in {@code data}
 * @param journal the journal's retention
 * @param backup the continuous backup of the journal
 * @param sessionStore where per-worker state is kept across restarts
 * @param store the PostgreSQL query store; null for a SQLite file in {@code data}
 * @param merged the merge-mined chains
 * @param federation the peer pools; null without a federation
 * @param replica the high-availability cluster; null for a standalone pool
 * @param region null unless this is a regional server
 * @param regions null unless this is the main pool of regional servers
 * @param notifyTargets the recipients of notifications
 * @param plugins the login, listener and metrics plug-ins
 * @param custom the components that an application supplies as objects
 * @param upstreams the other pools that supply work
 * @param units how amounts and fees were written
 */
public record PoolSettings(
        PoolConfig engine,
        CoinSettings coin,

        InetSocketAddress listen,
        PortSettings ports,
        @Nullable Sv2Port sv2,
        @Nullable HttpPort http,

        ShareDifficulty difficulty,
        PoolSize size,
        MemorySettings memory,
        @Nullable Path data,
        Durability durability,
        JournalSettings journal,
        BackupSettings backup,
        SessionStoreType sessionStore,
        @Nullable StoreServer store,

        List<MergedSettings> merged,
        StratumLimits limits,

        @Nullable FederationSettings federation,
        @Nullable ReplicaSettings replica,
        @Nullable RegionSettings region,
        @Nullable MainPoolSettings regions,
        List<NotifyTarget> notifyTargets,
        PluginSettings plugins,
        CustomParts custom,
        UpstreamSettings upstreams,
        WrittenUnits units) {
    static final String DEFAULT_LISTEN = "127.0.0.1:3333";

    public PoolSettings {
        merged = List.copyOf(merged);
        notifyTargets = List.copyOf(notifyTargets);
    }

    /** The default settings, which have no node and no payout address yet. */
    public static PoolSettings defaults() {
        return new PoolSettings(
                PoolConfig.defaults().withStrictAlgorithm(true),
                BitcoinSettings.of(List.of()),
                ListenAddress.parse(DEFAULT_LISTEN),
                PortSettings.PLAIN,
                /* sv2= */ null,
                /* http= */ null,
                ShareDifficulty.DEFAULT,
                PoolSize.STANDARD,
                MemorySettings.DEFAULT,
                /* data= */ null,
                Durability.EVERY_BATCH,
                JournalSettings.DEFAULT,
                BackupSettings.UNSET,
                SessionStoreType.FILE,
                /* store= */ null,
                /* merged= */ List.of(),
                StratumLimits.defaults(),
                /* federation= */ null,
                /* replica= */ null,
                /* region= */ null,
                /* regions= */ null,
                /* notifyTargets= */ List.of(),
                PluginSettings.NONE,
                CustomParts.NONE,
                UpstreamSettings.NONE,
                WrittenUnits.NONE);
    }

    /** Returns a builder that starts from the defaults. */
    public static PoolSettingsBuilder builder() {
        return defaults().toBuilder();
    }

    /** Returns a builder that starts from these settings. */
    public PoolSettingsBuilder toBuilder() {
        return new PoolSettingsBuilder(this);
    }

    /**
     * Returns the errors that the core finds in these settings, under the keys of the settings file.
     *
     * @param chain the chain that the daemons are on; null if none has reported it
     */
    public List<ConfigProblem> problems(@Nullable Network chain) {
        return problems(chain, true, region != null);
    }

    /** Returns a regional server's settings with the main pool's values, and only the merged coins that both mine. */
    public PoolSettings withShared(SharedSettings shared) {
        List<MergedSettings> mined = merged.stream()
                .flatMap(aux -> Stream.ofNullable(
                                shared.mergedAddresses().get(aux.chain().name()))
                        .map(address -> new MergedSettings(aux.key(), aux.chain(), aux.nodes(), address, null)))
                .toList();
        return toBuilder()
                .engine(shared.applyTo(engine))
                .merged(mined)
                .plugins(plugins.withMinerPassword(shared.login().password()))
                .build();
    }

    /**
     * Returns the errors that can be found without a node. Wallets are not checked, because other commands read a file
     * to which {@code run} adds the payout.
     */
    List<ConfigProblem> problemsAsWritten(boolean isRegionalServer) {
        return problems(coin.expectedChain(address()).orElse(null), false, isRegionalServer);
    }

    /** Returns what is probably a mistake on this chain but does not keep the pool from starting. */
    public List<ConfigProblem> warnings(Network chain) {
        WorkSources sources = upstreams.open();
        return Stream.concat(engine.warnings(chain, mergedCoins(true)).stream(), sources.warnings().stream())
                .toList();
    }

    private List<PoolConfig.Merged> mergedCoins(boolean checkWallets) {
        return merged.stream()
                .map(aux -> new PoolConfig.Merged(
                        aux.key(), aux.chain(), aux.address(), checkWallets && aux.wallet() != null))
                .toList();
    }

    private List<ConfigProblem> problems(@Nullable Network chain, boolean checkWallets, boolean isRegionalServer) {
        WorkSources sources = upstreams.open();
        List<ConfigProblem> engineProblems =
                engine.problems(chain, checkWallets && hasWallet(), mergedCoins(checkWallets));
        return Stream.of(
                        sources.applicable(engineProblems, address()),
                        sources.problems(chain, payout() != null),
                        units.problems(chain, merged),
                        regions == null
                                ? List.<ConfigProblem>of()
                                : MainConfig.problemsOf(engine, sources.usesOwnNodes()),
                        sources.earningsProblems(payout(), address(), !isWithoutNodes(), hasWallet()))
                .flatMap(List::stream)
                .map(p -> new ConfigProblem(key(p.key()), p.problem(), p.remedy()))
                // A regional server's addresses are the main pool's, which has validated them.
                .filter(p -> !isRegionalServer || !p.key().matches("(merged.*\\.)?address"))
                .toList();
    }

    /** Returns the pool's own address; null for a pool that needs none, such as a solo pool without a fee. */
    public @Nullable String address() {
        return engine.payoutAddress();
    }

    /** Returns the primary coin's wallet; null if there is none, or the application supplies it as an object. */
    public @Nullable WalletSettings wallet() {
        return coin.wallet();
    }

    /** Returns whether a wallet of any kind pays the primary coin. */
    public boolean hasWallet() {
        return wallet() != null || custom.wallet() != null;
    }

    /** Returns whether the pool has no node at all, and takes all its work from upstream pools. */
    public boolean isWithoutNodes() {
        return !upstreams.entries().isEmpty() && coin.nodeNames().isEmpty() && custom.node() == null;
    }

    /** Returns the payout scheme and its parameters; null if all rewards go to {@link #address}. */
    public @Nullable PayoutTerms payout() {
        return engine.payout();
    }

    /** Returns whether the pool keeps balances for miners, and its operator has not decided how to back them up. */
    public boolean lacksBackup() {
        PayoutTerms terms = payout();
        return !backup.isSet() && data != null && region == null && terms != null && !terms.paysFinderInCoinbase();
    }

    /** Returns every Stratum V1 port, with the {@code listen} port first. */
    public List<StratumPort> stratumPorts() {
        return Stream.concat(Stream.of(StratumPort.of(listen)), ports.additional().stream())
                .toList();
    }

    /** Translates an engine configuration key to its name in the settings file. */
    public static String key(String engineKey) {
        return engineKey.equals("payoutAddress")
                ? "address"
                : engineKey
                        .replace("stratum.", "")
                        .replace("http.origins", "httpOrigins")
                        .replace("http.proxies", "httpProxies");
    }

    /** Returns how the pool presents itself, on its pages and in its mail. */
    public PoolSite site() {
        return http == null ? PoolSite.DEFAULT : http.dashboard().site();
    }

    /**
     * Returns the listen addresses by settings key. HTTP is included only if its address was set explicitly, and a port
     * that Stratum V1 and V2 share appears once.
     */
    public Map<String, InetSocketAddress> listenAddresses() {
        Map<String, InetSocketAddress> listenAddresses = new LinkedHashMap<>();
        listenAddresses.put("listen", listen);
        if (sv2 != null && !sv2.listen().equals(listen)) {
            listenAddresses.put("sv2", sv2.listen());
        }
        for (int i = 0; i < ports.additional().size(); i++) {
            listenAddresses.put(
                    "ports[" + i + "].listen", ports.additional().get(i).listen());
        }
        if (federation != null && federation.listen() != null) {
            listenAddresses.put("federation.listen", federation.listen());
        }
        if (http != null && http.explicit()) {
            listenAddresses.put("http", http.listen());
        }
        return listenAddresses;
    }

    /** Returns the name of the configured proof-of-work algorithm, or null if none is set. */
    public @Nullable String algorithmName() {
        ProofOfWork algorithm = engine.algorithm();
        return algorithm == null ? null : algorithm.name();
    }
}
