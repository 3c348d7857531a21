package io.otedama.pool.embed;

import io.otedama.MergedCoin;
import io.otedama.PoolBuilder;
import io.otedama.annotation.Internal;
import io.otedama.job.ExtranonceLayout;
import io.otedama.job.FollowerConfig;
import io.otedama.pool.settings.CustomEngine;
import io.otedama.security.detect.DetectionConfig;
import io.otedama.session.VardiffPolicy;
import io.otedama.snapshot.SnapshotPolicy;
import io.otedama.spi.BlockRelay;
import io.otedama.spi.CoinbaseSplitSource;
import io.otedama.upstream.WorkSources;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The engine's components and settings that have no key in {@code pool.yaml}; see
 * {@link OtedamaBuilder#engine(java.util.function.Consumer)}. The
 * defaults are those of the same methods of {@link PoolBuilder}. Not thread-safe.
 *
 * <p>A cluster node or regional server rejects the choices on which all hosts of a pool must agree, such as {@link #name},
 * {@link #maturity} and {@link #coinbaseSplits}.
 */
public final class EngineOptions {
    private final List<CustomEngine.Choice> choices = new ArrayList<>();
    private @Nullable VardiffPolicy vardiff;

    EngineOptions() {}

    /** Uses your own vardiff policy. Of the {@code difficulty} settings, only the minimum and maximum may then be set. */
    public EngineOptions vardiff(VardiffPolicy policy) {
        vardiff = Objects.requireNonNull(policy, "vardiff");
        return this;
    }

    /** Adds outputs to every coinbase, in a pool without a payout scheme or regional servers. */
    public EngineOptions coinbaseSplits(CoinbaseSplitSource source) {
        Objects.requireNonNull(source, "coinbaseSplits");
        return add("coinbaseSplits", engine -> engine.coinbaseSplits(source));
    }

    /** Exchanges found blocks through your own relay, in place of a {@code federation}. The pool closes it. */
    @Internal
    public EngineOptions relay(BlockRelay relay) {
        Objects.requireNonNull(relay, "relay");
        return add("relay", engine -> engine.relay(relay));
    }

    /** Adds a merge-mined coin with your own node or wallet, which the pool closes. */
    @Internal
    public EngineOptions merge(MergedCoin coin) {
        Objects.requireNonNull(coin, "merge");
        return add("merge", engine -> engine.merge(coin));
    }

    /** Takes work from your own upstream clients, which the pool closes. A node and an address remain required. */
    @Internal
    public EngineOptions upstreams(WorkSources sources) {
        Objects.requireNonNull(sources, "upstreams");
        return add("upstreams", engine -> engine.upstreams(sources));
    }

    /** Configures attack detection. */
    @Internal
    public EngineOptions detection(DetectionConfig config) {
        Objects.requireNonNull(config, "detection");
        return add("detection", engine -> engine.detection(config));
    }

    /** Sets how often a refreshed template on the same tip becomes a new job. */
    @Internal
    public EngineOptions follower(FollowerConfig config) {
        Objects.requireNonNull(config, "follower");
        return add("follower", engine -> engine.follower(config));
    }

    /** Sets when ledger snapshots are taken. */
    @Internal
    public EngineOptions snapshots(SnapshotPolicy policy) {
        Objects.requireNonNull(policy, "snapshots");
        return add("snapshots", engine -> engine.snapshots(policy));
    }

    /** Sets the sizes of extranonce1 and extranonce2, in a pool without upstreams. */
    @Internal
    public EngineOptions extranonce(ExtranonceLayout layout) {
        Objects.requireNonNull(layout, "extranonce");
        return add("extranonce", engine -> engine.extranonce(layout));
    }

    /** Sets the name in the journal, to continue one that was written under {@link PoolBuilder#name}. */
    public EngineOptions name(String name) {
        Objects.requireNonNull(name, "name");
        return add("name", engine -> engine.name(name));
    }

    /** Sets the confirmations at which a found block is mature. */
    public EngineOptions maturity(int confirmations) {
        return add("maturity", engine -> engine.maturity(confirmations));
    }

    /** Sets the maximum number of workers with statistics; idle ones make way. */
    public EngineOptions maxWorkers(int workers) {
        return add("maxWorkers", engine -> engine.maxWorkers(workers));
    }

    /** Sets the version bits that miners may roll (AsicBoost). */
    public EngineOptions versionMask(int mask) {
        return add("versionMask", engine -> engine.versionMask(mask));
    }

    private EngineOptions add(String name, Consumer<PoolBuilder> call) {
        choices.add(new CustomEngine.Choice(name, call));
        return this;
    }

    CustomEngine toCustomEngine() {
        return new CustomEngine(vardiff, choices);
    }
}
