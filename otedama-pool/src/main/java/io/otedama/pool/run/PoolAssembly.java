package io.otedama.pool.run;

import io.otedama.MergedCoin;
import io.otedama.Pool;
import io.otedama.PoolBuilder;
import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.error.ErrorHandler;
import io.otedama.error.MemoryShortage;
import io.otedama.error.PoolException;
import io.otedama.gateway.notify.Notifier;
import io.otedama.internal.GuardedErrors;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.internal.VertxLibraries;
import io.otedama.memory.MemoryBudget;
import io.otedama.node.ChainSearch;
import io.otedama.pool.backup.BackedUpJournal;
import io.otedama.pool.backup.ContinuousBackup.Writer;
import io.otedama.pool.backup.CustomJournal;
import io.otedama.pool.settings.CustomParts;
import io.otedama.pool.settings.DataDirectory;
import io.otedama.pool.settings.FederationSettings;
import io.otedama.pool.settings.MergedSettings;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.ShareDifficulty;
import io.otedama.pool.settings.WalletSettings;
import io.otedama.pool.store.SessionStores;
import io.otedama.region.MainPoolLink;
import io.otedama.security.AddressRange;
import io.otedama.security.RepeatLog;
import io.otedama.session.PoissonVardiff;
import io.otedama.spi.CoinNode;
import io.otedama.spi.JournalBackup;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.Wallet;
import io.otedama.storage.journal.Durability;
import io.otedama.storage.journal.FileJournal;
import io.otedama.storage.replica.ReplicatedJournal;
import io.otedama.stratum.StratumConfig;
import io.otedama.stratum.StratumServer;
import io.otedama.upstream.NoNode;
import io.otedama.upstream.WorkSources;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A pool and the services around it, built from {@link PoolSettings} but not yet started. The pool owns the Stratum
 * server and the journal.
 *
 * @param server the Stratum server, which knows the bound ports
 * @param http the HTTP gateway
 * @param federation null without a federation
 * @param feedErrors receives errors from fetching block templates
 * @param plugins closed together with the pool
 * @param journal null if the journal is in memory
 * @param backup the continuous backup of that journal
 * @param mainPool null unless this is a regional server
 */
public record PoolAssembly(
        Pool pool,
        StratumServer server,
        PoolSettings settings,
        GatewayRun http,
        @Nullable FederationStatusFile federation,
        WorkFetchErrors feedErrors,
        OpenPlugins plugins,
        @Nullable ShareJournal journal,
        JournalBackup backup,
        @Nullable MainPoolLink mainPool,
        StartupSync sync) {

    private static final Log LOG = Log.of(PoolAssembly.class);

    /**
     * Assembles a pool that is neither a cluster node nor a regional server.
     *
     * @throws io.otedama.error.ConfigurationException listing every configuration problem; nothing is left open
     * @throws io.otedama.error.JournalException if the journal is in use or damaged, or its disk fails
     */
    public static PoolAssembly of(PoolSettings settings) {
        if (settings.data() != null) {
            DataDirectory.requireNoFileInTheWay(settings.data());
            DataDirectory.requireStandalone(settings.data());
        }
        return of(settings, null, null, () -> true);
    }

    /** Returns a future that completes when this cluster node loses the leadership. */
    CompletableFuture<String> leadershipLost() {
        return journal instanceof ReplicatedJournal replicatedJournal
                ? replicatedJournal.ended()
                : new CompletableFuture<>();
    }

    /** Returns a future that completes when this regional server no longer has the main pool's current settings. */
    CompletableFuture<Void> outdated() {
        return mainPool == null ? new CompletableFuture<>() : mainPool.outdated();
    }

    /**
     * Assembles a pool, which owns the given journal and link even if this fails.
     *
     * @param givenJournal a cluster leader's or a regional server's journal; if null, the pool opens its own
     * @param isOnlyChoice see {@link StartupSync}
     */
    static PoolAssembly of(
            PoolSettings settings,
            @Nullable ShareJournal givenJournal,
            @Nullable MainPoolLink mainPool,
            BooleanSupplier isOnlyChoice) {
        try (OpenedComponents opened = new OpenedComponents()) {
            opened.addIfCloseable(givenJournal);
            opened.addIfCloseable(mainPool);
            PoolAssembly assembly = assemble(settings, givenJournal, mainPool, new StartupSync(isOnlyChoice), opened);
            opened.transferOwnership();
            return assembly;
        }
    }

    private static PoolAssembly assemble(
            PoolSettings settings,
            @Nullable ShareJournal givenJournal,
            @Nullable MainPoolLink mainPool,
            StartupSync sync,
            OpenedComponents opened) {
        SessionStores.requireAvailable(settings.sessionStore());
        if (settings.http() != null) {
            // Checked now, because HTTP starts only after miners have connected.
            VertxLibraries.require(PoolAssembly.class);
        }
        MemoryBudget memory = settings.memory().open();
        WorkFetchErrors errors = new WorkFetchErrors();
        OpenPlugins plugins = opened.add(new OpenPlugins(settings));
        CoinNode custom = settings.custom().node();
        CoinNode node = custom == null ? opened.add(openNode(settings, errors)) : custom;
        ShareJournal journal = givenJournal;
        if (givenJournal == null) {
            prefetchNetwork(node);
            if (settings.data() != null) {
                journal = opened.add(openStandaloneJournal(settings, settings.data()));
            }
        }
        ShareJournal backedUp = journal == null ? null : opened.add(withBackup(journal, settings));

        GatewayRun http = opened.add(new GatewayRun(settings, memory));
        PoolBuilder builder =
                Pool.builder().config(settings.engine()).node(node).listener(new EventLog(unitOf(node)));
        builder.sharedMemoryBudget(memory);
        plugins.addTo(builder, http.metrics());
        StratumServer server = opened.add(server(settings));
        configure(builder.frontEnd(server), settings, backedUp, opened);
        FederationStatusFile federation = federation(settings, server, memory);
        if (federation != null) {
            builder.relay(opened.add(federation.federation()));
        }
        Optional.ofNullable(mainPool).ifPresent(builder::region);
        builder.awaitNodeSync(sync);
        builder.problemsByChain(chain -> settings.units().problems(chain, settings.merged()));
        Pool pool = builder.build();
        plugins.attachTo(pool);
        if (journal instanceof CustomJournal customJournal) {
            customJournal.takeOwnership();
        }
        JournalBackup backup = backedUp == null ? JournalBackup.UNSET : backedUp.backup();
        return new PoolAssembly(
                pool, server, settings, http, federation, errors, plugins, journal, backup, mainPool, sync);
    }

    private static ShareJournal withBackup(ShareJournal journal, PoolSettings settings) {
        Writer writer = journal instanceof ReplicatedJournal ? Writer.LEADER : Writer.POOL;
        return BackedUpJournal.of(
                journal,
                settings.backup(),
                Objects.requireNonNull(settings.data()),
                writer,
                settings.custom().stores().ledger());
    }

    /**
     * Queries the node's chain in the background while this thread opens the journal, because the first RPC call of a
     * process takes about as long. The node caches the result; on failure, the next caller gets the error.
     */
    private static void prefetchNetwork(CoinNode node) {
        Runnable query = () -> {
            try {
                node.network();
            } catch (RuntimeException e) {
                LOG.debug("No node has reported its chain yet: {}", e.toString());
            }
        };
        Threads.expendable("otedama-ask-ahead", query).start();
    }

    /**
     * Returns a supplier of the coin's unit. It is called only after a block was found, when the node knows its chain
     * and the call does not block.
     */
    private static Supplier<CoinUnit> unitOf(CoinNode node) {
        return () -> CoinUnit.of(node.network());
    }

    private static ShareJournal openStandaloneJournal(PoolSettings settings, Path data) {
        ShareJournal custom = settings.custom().stores().journal();
        return custom == null
                ? openJournal(settings, data, settings.durability())
                : CustomJournal.open(custom, data, settings.backup().hasTarget());
    }

    static FileJournal openJournal(PoolSettings settings, Path data, Durability durability) {
        DataDirectory.requireNoCustomJournal(data);
        DataDirectory.requireNoUnfinishedRestore(data);
        return FileJournal.open(
                DataDirectory.JOURNAL.in(data), settings.journal().config().withDurability(durability));
    }

    private static Network upstreamChain(PoolSettings settings) {
        return ChainSearch.minedWith(settings.upstreams().chainWithoutNodes(), settings.algorithmName());
    }

    private static CoinNode openNode(PoolSettings settings, WorkFetchErrors errors) {
        if (settings.isWithoutNodes()) {
            return new NoNode(upstreamChain(settings));
        }
        ErrorHandler handler = settings.custom().errorHandler();
        return settings.coin().openNode(settings.engine(), settings.upstreams(), (where, error, fatal) -> {
            errors.onError(where, error, fatal);
            if (handler != null) {
                new GuardedErrors(handler).onError(where, error, fatal);
            }
        });
    }

    private static @Nullable FederationStatusFile federation(
            PoolSettings settings, StratumServer server, MemoryBudget memory) {
        FederationSettings federation = settings.federation();
        if (federation == null) {
            if (settings.data() != null) {
                FederationStatusFile.delete(DataDirectory.FEDERATION_NOTES.in(settings.data()));
            }
            return null;
        }
        return new FederationStatusFile(
                federation.open(settings, server, memory),
                DataDirectory.FEDERATION_NOTES.in(federation.keyFile().resolveSibling("")));
    }

    /** Creates the notifier; returns null without notification targets or a data directory. */
    @Nullable
    Notifier newNotifier() {
        return journal == null
                        || settings.data() == null
                        || settings.notifyTargets().isEmpty()
                ? null
                : new Notifier(
                        pool,
                        journal,
                        settings.notifyTargets(),
                        DataDirectory.NEWS.in(settings.data()),
                        settings.site());
    }

    private static StratumServer server(PoolSettings settings) {
        StratumConfig.Builder config = stratum(settings);
        if (settings.sv2() != null) {
            config.sv2(settings.sv2().open(settings.listen()));
        }
        return new StratumServer(config.build());
    }

    /** Returns the Stratum configuration without Stratum V2, whose setup may generate a key. */
    public static StratumConfig.Builder stratum(PoolSettings settings) {
        StratumConfig.Builder config = settings.size()
                .applyTo(StratumConfig.builder())
                .ports(settings.stratumPorts())
                .proxies(settings.ports().proxies())
                .limits(settings.limits())
                .exemptNetworks(settings.engine().guard().exempt().stream()
                        .map(AddressRange::toString)
                        .toList());
        if (settings.ports().tls() != null) {
            config.tls(settings.ports().tls());
        }
        return config;
    }

    private static void configure(
            PoolBuilder builder, PoolSettings settings, @Nullable ShareJournal journal, OpenedComponents opened) {
        ShareDifficulty difficulty = settings.difficulty();
        if (difficulty.fixed() != null) {
            builder.fixedDifficulty(difficulty.fixed());
        } else {
            builder.vardiff(new PoissonVardiff(difficulty.vardiff()));
        }
        builder.difficultyBounds(difficulty.min(), difficulty.max());
        WorkSources upstreams = settings.upstreams().open();
        upstreams.sources().forEach(source -> opened.addIfCloseable(source.pool()));
        builder.upstreams(upstreams).formerPaysTo(settings.upstreams().formerPaysTo());
        if (settings.upstreams().canStartWithoutNodes()) {
            builder.network(upstreamChain(settings));
        }
        if (settings.ports().firmware() != null) {
            builder.firmware(settings.ports().firmware());
        }

        WalletSettings wallet = settings.wallet();
        if (wallet != null) {
            builder.paymentsByChain(network -> wallet.open(settings.data(), network), wallet::policyOn);
        }
        for (MergedSettings merged : settings.merged()) {
            MergedCoin coin = merged.open(settings.data());
            opened.add(coin.node());
            opened.addIfCloseable(coin.wallet());
            builder.merge(coin);
        }
        PoolStores.addTo(builder, settings, journal, opened);
        if (settings.regions() != null) {
            builder.regions(settings.regions().open(settings));
        }
        addCustomParts(builder, settings.custom());
    }

    private static void addCustomParts(PoolBuilder builder, CustomParts custom) {
        Wallet wallet = custom.wallet();
        if (wallet != null) {
            builder.paymentsByChain(network -> wallet, custom.payments());
        }
        Optional.ofNullable(custom.errorHandler()).ifPresent(builder::errorHandler);
        custom.frontEnds().forEach(builder::frontEnd);
        custom.engine().applyTo(builder);
    }

    /**
     * Handles errors from the threads that fetch block templates. Persistent out-of-memory errors stop the pool,
     * because miners would otherwise stay on an old block. Thread-safe.
     */
    static final class WorkFetchErrors implements ErrorHandler {
        private final RepeatLog repeatLog = new RepeatLog(LOG);
        private final MemoryShortage memory = new MemoryShortage();
        private final CompletableFuture<Void> memoryExhausted = new CompletableFuture<>();

        @Override
        public void onError(String where, Throwable error, boolean fatal) {
            if (memory.isLasting(error, System.nanoTime()) && memoryExhausted.complete(null)) {
                LOG.error(
                        "Stopping the pool: there is too little memory to process the node's block templates. {}",
                        MemoryShortage.advice());
            } else {
                repeatLog.warn(
                        where, where + ": " + (error instanceof PoolException ? error.getMessage() : error.toString()));
            }
        }

        /** Returns a future that completes when out-of-memory errors persist. */
        CompletableFuture<Void> memoryExhausted() {
            return memoryExhausted;
        }
    }
}
