package io.otedama.engine;

import io.otedama.PoolHealth;
import io.otedama.PoolState;
import io.otedama.error.ErrorHandler;
import io.otedama.health.HealthCode;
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
import io.otedama.watch.status.StatusMetrics;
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
    private static final long CHECK_INTERVAL_MS = 15_000;

    private static final long CLOSE_MS = 1_000;

    private final PoolSetup settings;
    private final WorkWatch work;
    private final List<Supplier<@Nullable ComponentHealth>> externalChecks;
    private final List<Supplier<@Nullable ComponentHealth>> checks = new CopyOnWriteArrayList<>();
    private final @Nullable FreeSpace blockDisk;
    private final ProblemTimes times = new ProblemTimes();
    private final ScheduledExecutorService thread = Threads.sharedScheduler("otedama-health");
    private volatile @Nullable SharePipeline pipeline;
    private volatile @Nullable PipelineIngress ingress;
    private volatile @Nullable SourceSwitch sources;
    private @Nullable String reportedFailure;

    /** @param externalChecks health checks of components outside the pool; the list may grow later */
    PoolHealthCheck(PoolSetup settings, WorkWatch work, List<Supplier<@Nullable ComponentHealth>> externalChecks) {
        this.externalChecks = externalChecks;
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
    void add(Supplier<@Nullable ComponentHealth> check) {
        checks.add(check);
    }

    void attach(SharePipeline pipeline, PipelineIngress ingress) {
        this.pipeline = pipeline;
        this.ingress = ingress;
    }

    /** Bases the work check on these sources instead of on the node alone. */
    void attach(SourceSwitch upstreams) {
        sources = upstreams;
    }

    /** Returns whether the node's latest template can be mined on. */
    boolean hasCurrentTemplate() {
        return work.hasCurrentTemplate(node().health().status());
    }

    boolean areNodesDown() {
        return node().health().code().equals(HealthCode.NODE_NO_TEMPLATES.name());
    }

    /** Starts periodic checks, so that the start time of a problem is roughly known even if nobody polls. */
    void start(ErrorHandler errors) {
        var unused = thread.scheduleWithFixedDelay(
                () -> check(errors), CHECK_INTERVAL_MS, CHECK_INTERVAL_MS, TimeUnit.MILLISECONDS);
    }

    void keepCurrent(StatusMetrics metrics) {
        metrics.refreshOn(thread);
    }

    void check(ErrorHandler errors) {
        try {
            components();
            reportedFailure = null;
        } catch (RuntimeException | Error e) { // An application's check must not stop the pool.
            if (!e.toString().equals(reportedFailure)) {
                reportedFailure = e.toString();
                errors.onError("health", e, false);
            }
        }
    }

    @Override
    public void close() {
        Threads.shutdownAndWait(thread, CLOSE_MS);
    }

    /** Returns whether there is current work, allowing jobs from an unhealthy node the given grace period. */
    boolean hasWork(long graceSeconds) {
        SourceSwitch upstreams = sources;
        return upstreams == null
                ? work.isFresh(() -> node().health().status(), graceSeconds)
                : upstreams.hasWork(graceSeconds);
    }

    int connections() {
        PipelineIngress ingress = this.ingress;
        return ingress == null ? 0 : ingress.connections();
    }

    PoolHealth report(PoolState state, boolean started) {
        ComponentHealth node = node().health();
        ComponentHealth journal = journal();
        return summarize(state, started, whyNotServing(node, journal), components(node, journal));
    }

    /** Returns whether miners can connect, get fresh work and have their shares accepted. */
    boolean isServing() {
        SourceSwitch upstreams = sources;
        return whyNotServing(node().health(), journal()).isEmpty()
                && (upstreams == null || !upstreams.turnsMostMinersAway());
    }

    private List<String> whyNotServing(ComponentHealth node, ComponentHealth journal) {
        List<String> reasons = new ArrayList<>();
        SourceSwitch upstreams = sources;
        if (upstreams != null && !upstreams.hasWork(0)) {
            reasons.add("there is no fresh work: " + upstreams.health().detail());
        } else if (upstreams == null && !work.isFresh(node.status())) {
            reasons.add("there is no fresh work: " + work.staleReason(node.detail()));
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
        return reasons;
    }

    /**
     * Derives the liveness and readiness flags.
     *
     * @param reasons why the pool is not ready, apart from its lifecycle state
     */
    static PoolHealth summarize(
            PoolState state, boolean started, List<String> reasons, List<ComponentHealth> components) {
        boolean live = state != PoolState.FAILED && state != PoolState.STOPPED;
        boolean running = state == PoolState.RUNNING;
        List<String> notReady = running ? reasons : List.of("the pool is " + state);
        return new PoolHealth(state, started, live, running && reasons.isEmpty(), notReady, components);
    }

    List<ComponentHealth> components() {
        return components(node().health(), journal());
    }

    /** An application's journal need not implement a health check, and the default one always passes. */
    private ComponentHealth journal() {
        ComponentHealth reported = settings.journal.health();
        SharePipeline pipeline = this.pipeline;
        if (pipeline == null || !pipeline.isJournalFailingSilently() || reported.status() == Status.DOWN) {
            return reported;
        }
        return reported.saying(Status.DOWN, "the last write to the journal failed")
                .dueTo(
                        HealthCode.JOURNAL_UNWRITABLE,
                        "Look for the journal's error in the log, and repair its storage; the pool resumes with the next record.");
    }

    private CoinNode node() {
        return Objects.requireNonNull(settings.node);
    }

    private List<ComponentHealth> components(ComponentHealth node, ComponentHealth journal) {
        List<ComponentHealth> all = new ArrayList<>();
        all.add(node);
        SourceSwitch upstreams = sources;
        ComponentHealth workHealth;
        if (upstreams == null) {
            workHealth = work.work(node, settings.config.workTimeout().toSeconds());
        } else {
            ComponentHealth sourcesHealth = upstreams.health();
            all.add(sourcesHealth);
            workHealth = work.workFrom(sourcesHealth);
        }
        all.add(workHealth);
        all.add(work.clock());
        ComponentHealth journalHealth = isCommitStuck() && journal.status() != Status.DOWN
                ? stalledWrites(journal.saying(
                        Status.DOWN, "a journal write has been pending for " + commitMillis() / 1_000 + " s"))
                : journal;
        all.add(journalHealth
                .with("durableSequence", settings.journal.durableSequence())
                .with("commitMillis", commitMillis()));
        addPipeline(all);
        Optional.ofNullable(reserve()).ifPresent(all::add);
        // Closed ports are explained by what has closed them.
        ComponentHealth gate =
                settings.mainPool == null || settings.mainPool.allowsMining() ? workHealth : settings.mainPool.health();
        for (FrontEnd frontEnd : settings.frontEnds) {
            ComponentHealth ports = frontEnd.health();
            boolean isClosedByGate = ports.status() == Status.DOWN && gate.status() == Status.DOWN;
            all.add(isClosedByGate ? ports.becauseOf(gate) : ports);
        }
        if (blockDisk != null) {
            all.add(blockDisk.health("disk"));
        }
        Stream.concat(checks.stream(), externalChecks.stream())
                .map(Supplier::get)
                .filter(Objects::nonNull)
                .forEach(all::add);
        return times.stamp(all, settings.clock.epochMillis());
    }

    private static ComponentHealth stalledWrites(ComponentHealth health) {
        return health.dueTo(
                HealthCode.JOURNAL_STALLED,
                "Check the disk or volume that holds the data directory. Shares are delayed until it responds.");
    }

    /** Returns the payout reserve's health, or null if the payout scheme has no reserve. */
    private @Nullable ComponentHealth reserve() {
        SharePipeline pipeline = this.pipeline;
        if (pipeline == null) {
            return null;
        }
        ComponentHealth reserve = pipeline.refusals().reserve();
        SourceSwitch upstreams = sources;
        if (reserve != null && reserve.status() == Status.DOWN && upstreams != null && upstreams.isMiningUpstream()) {
            return reserve.saying(
                            Status.DEGRADED, "the payout reserve is exhausted; the pool mines at its upstreams only")
                    .dueTo(HealthCode.RESERVE_EXHAUSTED, pipeline.refusals().reserveRemedy());
        }
        return reserve;
    }

    private void addPipeline(List<ComponentHealth> all) {
        SharePipeline pipeline = this.pipeline;
        PipelineIngress ingress = this.ingress;
        if (pipeline == null || ingress == null) {
            return;
        }

        Optional<ComponentHealth> overload = pipeline.verifierOverload(PIPELINE);
        ComponentHealth health;
        if (isCommitStuck()) {
            health = stalledWrites(ComponentHealth.degraded(PIPELINE, "blocked by a stalled journal write"));
        } else if (pipeline.isFull()) {
            health = ComponentHealth.degraded(PIPELINE, "the share queue is full; responses to miners are delayed")
                    .dueTo(
                            HealthCode.PIPELINE_FULL,
                            "Raise the share difficulty, or give the pool a faster disk or more CPU cores.");
        } else if (pipeline.refusals().isFilterFull()) {
            health = ComponentHealth.degraded(
                            PIPELINE,
                            "too many shares on this block: the duplicate filter is full, so shares are rejected "
                                    + "until the next block, first those of the addresses that sent most")
                    .dueTo(
                            HealthCode.DUPLICATE_FILTER_FULL,
                            "Raise the share difficulty. Or raise the heap with -Xmx, or memoryBudget if you have set it.");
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
        SharePipeline pipeline = this.pipeline;
        return pipeline == null ? 0 : TimeUnit.NANOSECONDS.toMillis(pipeline.commitNs());
    }

    private boolean isCommitStuck() {
        SharePipeline pipeline = this.pipeline;
        return pipeline != null && pipeline.isStuck();
    }
}
