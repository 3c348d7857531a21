package io.otedama.pool.settings;

import io.otedama.PoolConfig;
import io.otedama.gateway.notify.NotifyTarget;
import io.otedama.pool.input.ListenAddress;
import io.otedama.storage.journal.Durability;
import io.otedama.stratum.transport.StratumLimits;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link PoolSettings} in typed code. Each method sets the component of the same name, which the record
 * documents; every other component keeps its default, or its value in the settings that were copied. The builder does
 * not validate: see {@link PoolSettings#problems}. Not thread-safe.
 */
public final class PoolSettingsBuilder {
    private PoolConfig engine = PoolConfig.defaults().withStrictAlgorithm(true);
    private CoinSettings coin = BitcoinSettings.of(List.of());
    private InetSocketAddress listen = ListenAddress.parse(PoolSettings.DEFAULT_LISTEN);
    private PortSettings ports = PortSettings.PLAIN;
    private @Nullable Sv2Port sv2;
    private @Nullable HttpPort http;
    private ShareDifficulty difficulty = ShareDifficulty.DEFAULT;
    private PoolSize size = PoolSize.STANDARD;
    private @Nullable Path data;
    private Durability durability = Durability.EVERY_BATCH;
    private JournalSettings journal = JournalSettings.DEFAULT;
    private SessionStoreType sessionStore = SessionStoreType.FILE;
    private @Nullable StoreServer store;
    private List<MergedSettings> merged = List.of();
    private StratumLimits limits = StratumLimits.defaults();
    private @Nullable FederationSettings federation;
    private @Nullable ReplicaSettings replica;
    private @Nullable RegionSettings region;
    private @Nullable MainPoolSettings regions;
    private List<NotifyTarget> notifyTargets = List.of();
    private PluginSettings plugins = PluginSettings.NONE;
    private CustomParts custom = CustomParts.NONE;
    private UpstreamSettings upstreams = UpstreamSettings.NONE;

    PoolSettingsBuilder() {}

    PoolSettingsBuilder(PoolSettings from) {
        engine = from.engine();
        coin = from.coin();
        listen = from.listen();
        ports = from.ports();
        sv2 = from.sv2();
        http = from.http();
        difficulty = from.difficulty();
        size = from.size();
        data = from.data();
        durability = from.durability();
        journal = from.journal();
        sessionStore = from.sessionStore();
        store = from.store();
        merged = from.merged();
        limits = from.limits();
        federation = from.federation();
        replica = from.replica();
        region = from.region();
        regions = from.regions();
        notifyTargets = from.notifyTargets();
        plugins = from.plugins();
        custom = from.custom();
        upstreams = from.upstreams();
    }

    public PoolSettingsBuilder engine(PoolConfig engine) {
        this.engine = engine;
        return this;
    }

    public PoolSettingsBuilder coin(CoinSettings coin) {
        this.coin = coin;
        return this;
    }

    public PoolSettingsBuilder listen(InetSocketAddress listen) {
        this.listen = listen;
        return this;
    }

    public PoolSettingsBuilder ports(PortSettings ports) {
        this.ports = ports;
        return this;
    }

    public PoolSettingsBuilder sv2(@Nullable Sv2Port sv2) {
        this.sv2 = sv2;
        return this;
    }

    public PoolSettingsBuilder http(@Nullable HttpPort http) {
        this.http = http;
        return this;
    }

    public PoolSettingsBuilder difficulty(ShareDifficulty difficulty) {
        this.difficulty = difficulty;
        return this;
    }

    public PoolSettingsBuilder data(@Nullable Path data) {
        this.data = data;
        return this;
    }

    public PoolSettingsBuilder durability(Durability durability) {
        this.durability = durability;
        return this;
    }

    public PoolSettingsBuilder journal(JournalSettings journal) {
        this.journal = journal;
        return this;
    }

    public PoolSettingsBuilder size(PoolSize size) {
        this.size = size;
        return this;
    }

    public PoolSettingsBuilder sessionStore(SessionStoreType sessionStore) {
        this.sessionStore = sessionStore;
        return this;
    }

    public PoolSettingsBuilder store(@Nullable StoreServer store) {
        this.store = store;
        return this;
    }

    public PoolSettingsBuilder merged(List<MergedSettings> merged) {
        this.merged = merged;
        return this;
    }

    public PoolSettingsBuilder limits(StratumLimits limits) {
        this.limits = limits;
        return this;
    }

    public PoolSettingsBuilder federation(@Nullable FederationSettings federation) {
        this.federation = federation;
        return this;
    }

    public PoolSettingsBuilder replica(@Nullable ReplicaSettings replica) {
        this.replica = replica;
        return this;
    }

    public PoolSettingsBuilder region(@Nullable RegionSettings region) {
        this.region = region;
        return this;
    }

    public PoolSettingsBuilder regions(@Nullable MainPoolSettings regions) {
        this.regions = regions;
        return this;
    }

    public PoolSettingsBuilder notifyTargets(List<NotifyTarget> notifyTargets) {
        this.notifyTargets = notifyTargets;
        return this;
    }

    public PoolSettingsBuilder plugins(PluginSettings plugins) {
        this.plugins = plugins;
        return this;
    }

    public PoolSettingsBuilder custom(CustomParts custom) {
        this.custom = custom;
        return this;
    }

    public PoolSettingsBuilder upstreams(UpstreamSettings upstreams) {
        this.upstreams = upstreams;
        return this;
    }

    public PoolSettings build() {
        return new PoolSettings(
                engine,
                coin,
                listen,
                ports,
                sv2,
                http,
                difficulty,
                size,
                data,
                durability,
                journal,
                sessionStore,
                store,
                merged,
                limits,
                federation,
                replica,
                region,
                regions,
                notifyTargets,
                plugins,
                custom,
                upstreams);
    }
}
