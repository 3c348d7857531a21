package io.otedama;

import io.otedama.error.ErrorHandler;
import io.otedama.internal.Threads;
import io.otedama.metrics.FreeSpace;
import io.otedama.pipeline.PipelineIngress;
import io.otedama.pipeline.SharePipeline;
import io.otedama.session.FrontEnd;
import io.otedama.spi.CoinNode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.upstream.SourceSwitch;
import io.otedama.watch.ProblemTimes;
import io.otedama.watch.WorkWatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the health of every pool component and decides whether the pool is ready. Thread-safe. */
final class PoolHealthCheck implements AutoCloseable {
    private static final String PIPELINE = "pipeline";

    /** Interval of the background health check, which allocates a few kilobytes per run. */
    private static final long LOOK_MS = 15_000;

    private static final long CLOSE_MS = 1_000;

    private final PoolSetup settings;
    private final WorkWatch work;
    private final List<Supplier<@Nullable ComponentHealth>> beside;
    private final List<Supplier<@Nullable ComponentHealth>> more = new CopyOnWriteArrayList<>();
    private final @Nullable FreeSpace blockDisk;
    private final ProblemTimes times = new ProblemTimes();
    private final ScheduledExecutorService thread = Threads.scheduler("otedama-health");
    private volatile @Nullable SharePipeline ring;
    private volatile @Nullable PipelineIngress miners;
    private volatile @Nullable SourceSwitch sources;

    /** @param beside health checks of components outside the pool; the list may grow later */
    PoolHealthCheck(PoolSetup settings, WorkWatch work, List<Supplier<@Nullable ComponentHealth>> beside) {
        this.beside = beside;
        this.settings = settings;
        this.work = work;
        Path data = settings.dataDirectory;
        this.blockDisk = data == null ? null : new FreeSpace(() -> freeBytes(data), settings.clock);
    }

    /** Returns the free space for a directory that may not exist yet. */
    private static long freeBytes(Path directory) throws IOException {
        Path existing = directory.toAbsolutePath().normalize();
        while (!Files.exists(existing)) {
            existing = Objects.requireNonNull(existing.getParent());
        }
        return Files.getFileStore(existing).getUsableSpace();
    }

    /** Adds a health check, which returns null while it has nothing to report. */
    void add(Supplier<@Nullable ComponentHealth> part) {
        more.add(part);
    }

    void attach(SharePipeline pipeline, PipelineIngress ingress) {
        ring = pipeline;
        miners = ingress;
    }

    /** Judges the work by these sources instead of by the node alone. */
    void attach(SourceSwitch upstreams) {
        sources = upstreams;
    }

    /** Returns whether the node's latest template can be mined on. */
    boolean nodeVouches() {
        return work.hasCurrentTemplate(node().health().status());
    }

    /** Starts periodic checks, so that the start time of a problem is roughly known even if nobody polls. */
    void start(ErrorHandler errors) {
        var unused = thread.scheduleWithFixedDelay(() -> look(errors), LOOK_MS, LOOK_MS, TimeUnit.MILLISECONDS);
    }

    private void look(ErrorHandler errors) {
        try {
            components();
        } catch (RuntimeException e) {
            errors.onError("health", e, false);
            throw e; // said once: from here on, times are those of the callers' looks
        }
    }

    @Override
    public void close() {
        Threads.finish(thread, CLOSE_MS);
    }

    /** Returns whether there is current work, allowing jobs from an unhealthy node the given grace period. */
    boolean hasWork(long patienceSeconds) {
        SourceSwitch upstreams = sources;
        return upstreams == null
                ? work.isFresh(node().health().status(), patienceSeconds)
                : upstreams.hasWork(patienceSeconds);
    }

    int connections() {
        PipelineIngress ingress = miners;
        return ingress == null ? 0 : ingress.connections();
    }

    PoolHealth report(PoolState state, boolean started) {
        ComponentHealth node = node().health();
        ComponentHealth journal = settings.journal.health();
        List<String> reasons = new ArrayList<>();
        SourceSwitch upstreams = sources;
        if (upstreams != null && !upstreams.hasWork(0)) {
            reasons.add("there is no fresh work: " + upstreams.health().detail());
        } else if (upstreams == null && !work.isFresh(node.status())) {
            reasons.add("there is no fresh work: " + work.reason(node.detail()));
        }
        if (journal.status() == Status.DOWN) {
            reasons.add("shares cannot be recorded: " + journal.detail());
        }
        if (isCommitStuck()) {
            reasons.add("shares cannot be recorded: journal disk writes are stalled");
        }
        ComponentHealth reserve = reserve();
        if (reserve != null && reserve.status() == Status.DOWN) {
            reasons.add("shares cannot be paid: " + reserve.detail());
        }
        if (!settings.frontEnds.isEmpty() && settings.frontEnds.stream().noneMatch(FrontEnd::isAccepting)) {
            reasons.add("no front end is accepting connections");
        }
        return PoolHealth.of(state, started, reasons, components(node, journal));
    }

    List<ComponentHealth> components() {
        return components(node().health(), settings.journal.health());
    }

    private CoinNode node() {
        return Objects.requireNonNull(settings.node);
    }

    private List<ComponentHealth> components(ComponentHealth node, ComponentHealth journal) {
        List<ComponentHealth> all = new ArrayList<>();
        all.add(node);
        SourceSwitch upstreams = sources;
        ComponentHealth mined;
        if (upstreams == null) {
            mined = work.work(node, settings.config.workTimeout().toSeconds());
        } else {
            ComponentHealth supply = upstreams.health();
            all.add(supply);
            mined = work.workFrom(supply);
        }
        all.add(mined);
        all.add(work.clock());
        ComponentHealth kept = isCommitStuck() && journal.status() != Status.DOWN
                ? hanging(journal.saying(
                        Status.DOWN, "a journal write has been pending for " + commitMillis() / 1_000 + " s"))
                : journal;
        all.add(kept.with("durableSequence", settings.journal.durableSequence()).with("commitMillis", commitMillis()));
        SetupWarnings.volatileLedger(settings).ifPresent(all::add);
        addPipeline(all);
        Optional.ofNullable(reserve()).ifPresent(all::add);
        for (FrontEnd frontEnd : settings.frontEnds) {
            ComponentHealth ports = frontEnd.health();
            boolean waitsForWork = ports.status() == Status.DOWN && mined.status() == Status.DOWN;
            all.add(waitsForWork ? ports.because(mined.cause(), mined.remedy()) : ports);
        }
        if (blockDisk != null) {
            all.add(blockDisk.health("disk"));
        }
        Stream.concat(more.stream(), beside.stream())
                .map(Supplier::get)
                .filter(Objects::nonNull)
                .forEach(all::add);
        return times.stamp(all, settings.clock.epochMillis());
    }

    private static ComponentHealth hanging(ComponentHealth health) {
        return health.because(
                "journal disk writes are stalled",
                "Check the disk or volume that holds the data directory. Shares are delayed until it " + "responds.");
    }

    /** Returns the payout reserve's health, or null if the payout scheme has no reserve. */
    private @Nullable ComponentHealth reserve() {
        SharePipeline pipeline = ring;
        ComponentHealth reserve = pipeline == null ? null : pipeline.refusals().reserve();
        SourceSwitch upstreams = sources;
        if (reserve != null && reserve.status() == Status.DOWN && upstreams != null && upstreams.isMiningUpstream()) {
            return reserve.saying(
                            Status.DEGRADED, "the payout reserve is exhausted; the pool mines at its upstreams only")
                    .because("the payout reserve is exhausted", "Raise reserve= in payout and restart.");
        }
        return reserve;
    }

    private void addPipeline(List<ComponentHealth> all) {
        SharePipeline pipeline = ring;
        PipelineIngress ingress = miners;
        if (pipeline == null || ingress == null) {
            return;
        }

        Optional<ComponentHealth> overload = pipeline.verifierOverload(PIPELINE);
        ComponentHealth health;
        if (isCommitStuck()) {
            health = hanging(ComponentHealth.degraded(PIPELINE, "blocked by a stalled journal write"));
        } else if (pipeline.isFull()) {
            health = ComponentHealth.degraded(PIPELINE, "the share queue is full; responses to miners are delayed")
                    .because(
                            "shares arrive faster than the pool can record them",
                            "Raise the share difficulty, or give the pool a faster disk or more CPU cores.");
        } else if (pipeline.refusals().isFilterFull()) {
            health = ComponentHealth.degraded(
                            PIPELINE,
                            "too many shares on this block: the duplicate filter is full, so all shares are rejected "
                                    + "until the next block")
                    .because("too many shares on this block", "Raise the share difficulty.");
        } else {
            health = overload.orElseGet(() -> ComponentHealth.up(PIPELINE, "accepting shares"));
        }
        all.add(health.with("ringSlots", pipeline.ringSize())
                .with("ringUsed", pipeline.ringUsed())
                .with("hashedTogether", pipeline.hashedTogether())
                .with("parked", ingress.parked())
                .with("sessions", ingress.connections()));
    }

    private long commitMillis() {
        SharePipeline pipeline = ring;
        return pipeline == null ? 0 : TimeUnit.NANOSECONDS.toMillis(pipeline.commitNs());
    }

    private boolean isCommitStuck() {
        SharePipeline pipeline = ring;
        return pipeline != null && pipeline.isStuck();
    }
}
