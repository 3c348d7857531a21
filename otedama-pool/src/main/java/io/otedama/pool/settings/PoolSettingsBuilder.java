package io.otedama.pool.settings;

import io.otedama.PoolConfig;
import io.otedama.gateway.notify.NotifyTarget;
import io.otedama.internal.RecordCopy;
import io.otedama.storage.journal.Durability;
import io.otedama.stratum.transport.StratumLimits;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link PoolSettings} in typed code. Each method sets the component of the same name, which the record
 * documents; every other component keeps its default, or its value in the settings that were copied. The builder does
 * not validate: see {@link PoolSettings#problems}. Not thread-safe.
 */
public final class PoolSettingsBuilder {
    private final PoolSettings original;
    private final Map<String, @Nullable Object> changes = new HashMap<>();

    PoolSettingsBuilder(PoolSettings original) {
        this.original = original;
    }

    public PoolSettingsBuilder engine(PoolConfig engine) {
        return set("engine", engine);
    }

    public PoolSettingsBuilder coin(CoinSettings coin) {
        return set("coin", coin);
    }

    public PoolSettingsBuilder listen(InetSocketAddress listen) {
        return set("listen", listen);
    }

    public PoolSettingsBuilder ports(PortSettings ports) {
        return set("ports", ports);
    }

    public PoolSettingsBuilder sv2(@Nullable Sv2Port sv2) {
        return set("sv2", sv2);
    }

    public PoolSettingsBuilder http(@Nullable HttpPort http) {
        return set("http", http);
    }

    public PoolSettingsBuilder difficulty(ShareDifficulty difficulty) {
        return set("difficulty", difficulty);
    }

    public PoolSettingsBuilder data(@Nullable Path data) {
        return set("data", data);
    }

    public PoolSettingsBuilder durability(Durability durability) {
        return set("durability", durability);
    }

    public PoolSettingsBuilder journal(JournalSettings journal) {
        return set("journal", journal);
    }

    public PoolSettingsBuilder backup(BackupSettings backup) {
        return set("backup", backup);
    }

    public PoolSettingsBuilder size(PoolSize size) {
        return set("size", size);
    }

    public PoolSettingsBuilder memory(MemorySettings memory) {
        return set("memory", memory);
    }

    public PoolSettingsBuilder sessionStore(SessionStoreType sessionStore) {
        return set("sessionStore", sessionStore);
    }

    public PoolSettingsBuilder store(@Nullable StoreServer store) {
        return set("store", store);
    }

    public PoolSettingsBuilder merged(List<MergedSettings> merged) {
        return set("merged", merged);
    }

    public PoolSettingsBuilder limits(StratumLimits limits) {
        return set("limits", limits);
    }

    public PoolSettingsBuilder federation(@Nullable FederationSettings federation) {
        return set("federation", federation);
    }

    public PoolSettingsBuilder replica(@Nullable ReplicaSettings replica) {
        return set("replica", replica);
    }

    public PoolSettingsBuilder region(@Nullable RegionSettings region) {
        return set("region", region);
    }

    public PoolSettingsBuilder regions(@Nullable MainPoolSettings regions) {
        return set("regions", regions);
    }

    public PoolSettingsBuilder notifyTargets(List<NotifyTarget> notifyTargets) {
        return set("notifyTargets", notifyTargets);
    }

    public PoolSettingsBuilder plugins(PluginSettings plugins) {
        return set("plugins", plugins);
    }

    public PoolSettingsBuilder custom(CustomParts custom) {
        return set("custom", custom);
    }

    public PoolSettingsBuilder upstreams(UpstreamSettings upstreams) {
        return set("upstreams", upstreams);
    }

    public PoolSettingsBuilder units(WrittenUnits units) {
        return set("units", units);
    }

    public PoolSettings build() {
        return RecordCopy.with(original, changes);
    }

    private PoolSettingsBuilder set(String component, @Nullable Object value) {
        changes.put(component, value);
        return this;
    }
}
