package io.otedama.upstream;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.health.HealthCode;
import io.otedama.internal.Log;
import io.otedama.job.Job;
import io.otedama.session.ClientCensus;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.UpstreamVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs a pool's work sources: checks their health, lets {@code SourceRotation} choose one, and has it issue jobs.
 * {@link #step} runs on the job thread; the other methods are thread-safe.
 *
 * <p>A turn waits up to 5 seconds for its source to reach the current block.
 */
@Internal
public final class SourceSwitch {

    /** What to do about {@code UPSTREAM_COINBASE_TOO_LARGE}. */
    @Internal
    public static final String COINBASE_REMEDY =
            "Use an upstream or port with a smaller coinbase, or lower coinbaseBytes for an Otedama upstream. If"
                    + " your miners support this size, list them in a file named by the firmware setting.";

    private static final Log LOG = Log.of(SourceSwitch.class);
    private static final String COMPONENT = "upstreams";
    private static final long SURVEY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final SourceContext context;
    private final NodeTips nodeTips = new NodeTips();
    private final Farm farm;
    private final String plan;
    private final DifficultyDemand demand;
    private final List<Source> sources;
    private final SourceRotation<Source> rotation;
    private @Nullable Source active;

    /** The source that the operator knows to be in use. A routine reconnection does not change it. */
    private @Nullable Source announced;

    private long lastStepNs;
    private long lastSurveyNs;
    private volatile Report report;

    /**
     * An immutable status snapshot for other threads to read.
     *
     * @param active the name of the source in use, or null
     * @param issue the first health issue of a working source, or null
     * @param lastActiveNs when a source was last in use
     */
    private record Report(
            List<SourceStatus> statuses,
            List<ComponentHealth> health,
            @Nullable String active,
            @Nullable ComponentHealth issue,
            boolean turnsMostAway,
            long lastActiveNs) {}

    /**
     * Creates a switch whose upstreams are not yet connected.
     *
     * @param onChange requests a {@link #step} soon; called on any thread, and must not block
     */
    public SourceSwitch(WorkSources config, SourceContext context, Runnable onChange) {
        this(config, context, null, onChange);
    }

    /** @param miners null to assume that miners are always at work, and accept every coinbase */
    @Internal
    public SourceSwitch(WorkSources config, SourceContext context, @Nullable ClientCensus miners, Runnable onChange) {
        this.context = context;
        this.farm = new Farm(miners, context.clock().nanoTime());
        this.plan = config.plan();
        this.demand = new DifficultyDemand(context);
        this.sources = config.sources().stream()
                .<Source>map(source -> source.isOwn()
                        ? new OwnSource(source, context, farm)
                        : new UpstreamSource(
                                source, config.earningsSlot(source), context, nodeTips, demand, farm, onChange))
                .toList();
        this.rotation = new SourceRotation<>(sources);
        this.lastStepNs = context.clock().nanoTime();
        this.lastSurveyNs = lastStepNs - SURVEY_INTERVAL_NS;
        this.report = new Report(List.of(), List.of(), null, null, false, lastStepNs);
    }

    /** Connects to every upstream. Call once. */
    public void start() {
        LOG.info("{}", plan);
        for (Source source : sources) {
            if (source instanceof UpstreamSource upstream) {
                upstream.start();
            }
        }
    }

    /** Reports the current chain tip of the pool's own nodes. */
    public void onNodeTip(Hash256 block) {
        nodeTips.onTip(context.clock().nanoTime(), block);
    }

    /**
     * Updates the sources' health, selects the active source and issues any job that is due. Call it after every
     * change, and several times a second.
     */
    public void step() {
        long now = context.clock().nanoTime();
        farm.update(now);
        sources.forEach(source -> source.refresh(now));
        if (now - lastSurveyNs >= SURVEY_INTERVAL_NS) {
            lastSurveyNs = now;
            survey(now);
        }
        for (Source source : sources) {
            source.update(now, now - lastStepNs, source.equals(active));
        }
        lastStepNs = now;
        Source previous = active;
        Source chosen = rotation.choose(now, this::isBehind);
        active = chosen;
        Source shown = announced != null && announced.isAwaited() ? announced : chosen;
        report = buildReport(now, shown); // Published before the job, because a starting pool waits for that job.
        if (!Objects.equals(chosen, previous)) {
            switchOver(now, previous, chosen);
        } else if (chosen != null) {
            chosen.continueTurn(now);
        }
        if (!Objects.equals(shown, announced)) {
            announce(announced, shown);
            announced = shown;
        }
    }

    /** Measures the miners' demand and compares the sources' heights. Neither is urgent, and both allocate. */
    private void survey(long now) {
        demand.update(now, farm.isAsleep());
        BlockTemplate template = context.own().template();
        List<HeightLag.ReferenceTip> referenceTips = referenceTips(template);
        for (Source source : sources) {
            source.compareHeight(now, isConfirmed(source, template) ? List.of() : referenceTips);
        }
    }

    /**
     * Returns the tips against which heights are compared. An upstream whose block the nodes have abandoned is omitted,
     * even if they did so for a shorter chain.
     */
    private List<HeightLag.ReferenceTip> referenceTips(@Nullable BlockTemplate template) {
        List<HeightLag.ReferenceTip> tips = new ArrayList<>();
        if (template != null) {
            tips.add(new HeightLag.ReferenceTip("the pool's node", Source.Tip.of(template)));
        }
        for (Source source : sources) {
            Source.Tip tip = source.tip();
            if (tip != null && !source.config().isOwn() && !nodeTips.isReplaced(tip.block())) {
                tips.add(new HeightLag.ReferenceTip(source.config().name(), tip));
            }
        }
        return tips;
    }

    /**
     * Returns whether the source, the pool's nodes and at least one upstream agree on the tip. An upstream can claim
     * any height, so its claim does not outweigh such an agreement.
     */
    private boolean isConfirmed(Source source, @Nullable BlockTemplate template) {
        return template != null
                && buildsOn(source, template.previousBlock())
                && sources.stream()
                        .anyMatch(other -> !other.config().isOwn() && buildsOn(other, template.previousBlock()));
    }

    private static boolean buildsOn(Source source, Hash256 block) {
        Source.Tip tip = source.tip();
        return tip != null && tip.block().equals(block);
    }

    private boolean isBehind(Source source) {
        Job current = context.jobs().newest();
        Source.Tip tip = source.tip();
        return current != null
                && tip != null
                && !tip.block().equals(current.previousBlock())
                && tip.height() <= current.height();
    }

    private static void switchOver(long now, @Nullable Source from, @Nullable Source to) {
        if (from != null) {
            from.endTurn(now);
        }
        if (to != null) {
            to.beginTurn(now);
        }
    }

    private void announce(@Nullable Source from, @Nullable Source to) {
        if (to == null) {
            LOG.warn("No work source is usable; miners have no valid work until one recovers");
            return;
        }
        boolean ordinaryTurn = from != null
                && from.isHealthy()
                && from.config().priority() == to.config().priority();
        if (!ordinaryTurn) {
            LOG.info("Mining for work source {}", to.config().name());
            context.observer().onFailover(to.config().name());
        }
    }

    private Report buildReport(long now, @Nullable Source inUse) {
        double totalActiveNs = sources.stream().mapToDouble(Source::activeNs).sum();
        return new Report(
                sources.stream()
                        .map(s -> s.status(s.equals(inUse), totalActiveNs))
                        .toList(),
                sources.stream().map(s -> s.health(s.equals(inUse))).toList(),
                inUse == null ? null : inUse.config().name(),
                sources.stream()
                        .map(Source::healthIssue)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null),
                inUse != null && inUse.turnedAway() > 0.5,
                inUse == null ? report.lastActiveNs() : now);
    }

    /** Returns every source's status, in configuration order. */
    public List<SourceStatus> statuses() {
        return report.statuses();
    }

    /**
     * The raw state of an upstream, without any health assessment.
     *
     * @param previousBlock the block that its newest job builds on; null without a job
     * @param height the height that this job claims; 0 if it is unknown
     * @param verdicts its responses to all shares so far
     */
    public record UpstreamState(
            String name, @Nullable Hash256 previousBlock, int height, Map<UpstreamVerdict, Long> verdicts) {}

    /** Returns the state of every upstream. Unlike {@link #statuses}, it does not depend on the job thread. */
    public List<UpstreamState> upstreamStates() {
        return sources.stream()
                .filter(UpstreamSource.class::isInstance)
                .map(source -> ((UpstreamSource) source).state())
                .toList();
    }

    /** Returns whether the miners are currently mining for an upstream pool. */
    public boolean isMiningUpstream() {
        String name = report.active();
        return name != null && !name.equals(WorkSource.OWN);
    }

    /** Returns whether even the best source's coinbase is too large for most of the hashrate. */
    @Internal
    public boolean turnsMostMinersAway() {
        return report.turnsMostAway();
    }

    /** Returns whether a source is in use, or was until less than this many seconds ago. */
    public boolean hasWork(long graceSeconds) {
        Report snapshot = report;
        return context.jobs().newest() != null
                && (snapshot.active() != null
                        || context.clock().nanoTime() - snapshot.lastActiveNs()
                                < TimeUnit.SECONDS.toNanos(graceSeconds));
    }

    /** Returns the health of all sources: down if none is usable, and degraded if any needs attention. */
    public ComponentHealth health() {
        Report snapshot = report;
        List<ComponentHealth> failing = snapshot.health().stream()
                .filter(part -> part.status() != ComponentHealth.Status.UP)
                .toList();
        ComponentHealth overall;
        if (snapshot.active() == null) {
            overall = ComponentHealth.down(COMPONENT, "no work source is usable; " + describe(snapshot.health()))
                    .dueTo(HealthCode.UPSTREAMS_ALL_DOWN, "Check the upstream pools and this host's network.");
        } else if (failing.isEmpty()) {
            overall = ComponentHealth.up(COMPONENT, "mining for " + snapshot.active());
        } else {
            // Report uncredited work first: unlike a source that is down, it has no backup.
            ComponentHealth first = Objects.requireNonNullElse(snapshot.issue(), failing.get(0));
            ComponentHealth degraded =
                    ComponentHealth.degraded(COMPONENT, "mining for " + snapshot.active() + "; " + describe(failing));
            overall = snapshot.issue() == null
                    ? degraded.dueTo(HealthCode.UPSTREAM_DOWN, first.remedy())
                    : degraded.becauseOf(first);
        }
        return overall.withParts(snapshot.health());
    }

    private static String describe(List<ComponentHealth> parts) {
        return parts.stream().map(p -> p.component() + ": " + p.detail()).collect(Collectors.joining("; "));
    }
}
