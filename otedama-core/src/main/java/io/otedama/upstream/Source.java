package io.otedama.upstream;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Difficulty;
import io.otedama.chain.Hash256;
import io.otedama.internal.Log;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.UpstreamVerdict;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A configured work source (an upstream pool or the pool's own nodes) with its health and its share of the mining time.
 * Job thread only, unless noted.
 */
abstract class Source implements SourceRotation.Candidate {

    private static final Log LOG = Log.of(SourceSwitch.class);

    /** How long an idle source may be unreachable before the operator is warned. */
    private static final long IDLE_GRACE_NS = TimeUnit.MINUTES.toNanos(2);

    private static final double AVERAGING_NS = (double) TimeUnit.HOURS.toNanos(1);

    private final WorkSource config;
    private final SourceHealth health = new SourceHealth();
    private final HeightLag heightLag = new HeightLag();
    private @Nullable Fault polledFault;
    private @Nullable String lagDescription;
    private boolean needsAttention;
    private double activeNs;

    Source(WorkSource config) {
        this.config = config;
    }

    /** The block that a source's newest work builds on, the height of that work (0 if unknown), and its network target. */
    record Tip(Hash256 block, int height, int bits) {

        static Tip of(BlockTemplate template) {
            return new Tip(template.previousBlock(), template.height(), template.bits());
        }
    }

    /** Processes what has arrived since the last call, and returns the current fault, or null if there is none. */
    abstract @Nullable Fault poll(long nowNs);

    /** Returns the tip of the source's newest work, or null if it has no work. */
    abstract @Nullable Tip tip();

    /** Starts this source's turn by issuing a job. */
    abstract void beginTurn(long nowNs);

    /** Issues a further job during its turn if one is due. */
    abstract void continueTurn(long nowNs);

    abstract void endTurn(long nowNs);

    /** Returns specifics of this fault for the operator, or an empty string. */
    String detail(Fault fault) {
        return "";
    }

    /** Returns a health issue that needs the operator's attention although the source works, or null. */
    @Nullable
    ComponentHealth healthIssue() {
        return null;
    }

    /** Returns whether the source is stuck at a lower height than another source or the nodes. */
    final boolean isLagging() {
        return lagDescription != null;
    }

    @Nullable
    Difficulty difficulty() {
        return null;
    }

    Map<UpstreamVerdict, Long> verdicts() {
        return Map.of();
    }

    /** Returns the source's configuration. Thread-safe. */
    @Override
    public final WorkSource config() {
        return config;
    }

    @Override
    public final boolean isHealthy() {
        return health.isHealthy();
    }

    /** Processes what has arrived since the last call. Called for every source before any {@link #compareHeight}. */
    final void refresh(long nowNs) {
        polledFault = poll(nowNs);
    }

    /**
     * Checks whether this source lags behind the others.
     *
     * @param references the tips whose heights this source must keep up with
     */
    final void compareHeight(long nowNs, List<HeightLag.ReferenceTip> references) {
        lagDescription = heightLag.update(nowNs, tip(), references);
    }

    /** Updates the health, and the moving average of the time in use. */
    void update(long nowNs, long elapsedNs, boolean inUse) {
        Fault lagFault = config.isOwn() ? Fault.NODES_BEHIND : Fault.BEHIND;
        health.update(nowNs, polledFault == null && lagDescription != null ? lagFault : polledFault, inUse);
        activeNs = activeNs * Math.exp(-elapsedNs / AVERAGING_NS) + (inUse ? (double) elapsedNs : 0);
        boolean neededAttention = needsAttention;
        needsAttention = health.needsAttention(nowNs, IDLE_GRACE_NS);
        Fault problem = health.problem();
        if (needsAttention && !neededAttention && problem != null) {
            LOG.warn("Work source {} is down: {}. {}", config.name(), describe(problem), problem.remedy());
        } else if (neededAttention && isHealthy()) {
            LOG.info("Work source {} is healthy again", config.name());
        }
    }

    private String describe(Fault problem) {
        String detail = lagDescription != null && polledFault == null ? lagDescription : detail(problem);
        return detail.isEmpty() ? problem.cause() : problem.cause() + " (" + detail + ")";
    }

    final double activeNs() {
        return activeNs;
    }

    final SourceStatus status(boolean inUse, double totalActiveNs) {
        Fault problem = health.problem();
        return new SourceStatus(
                config.name(),
                state(inUse),
                problem == null ? "" : problem.cause(),
                config.priority(),
                config.weight(),
                totalActiveNs > 0 ? activeNs / totalActiveNs : 0,
                difficulty(),
                verdicts());
    }

    private SourceStatus.State state(boolean inUse) {
        if (inUse) {
            return SourceStatus.State.ACTIVE;
        }
        if (health.fault() != null) {
            return SourceStatus.State.DOWN;
        }
        return isHealthy() ? SourceStatus.State.STANDBY : SourceStatus.State.RECOVERING;
    }

    final ComponentHealth health(boolean inUse) {
        Fault problem = health.problem();
        ComponentHealth issue = healthIssue();
        if (issue != null && !needsAttention) {
            return issue;
        }
        if (problem == null) {
            return ComponentHealth.up(config.name(), inUse ? "active" : "on standby");
        }
        if (!needsAttention) {
            return ComponentHealth.up(config.name(), describe(problem));
        }
        ComponentHealth result = health.fault() == null
                ? ComponentHealth.degraded(config.name(), "waiting for failback after: " + problem.cause())
                : ComponentHealth.down(config.name(), describe(problem));
        if (issue != null) {
            result = result.saying(result.status(), result.detail() + "; " + issue.detail());
        }
        return result.dueTo(problem.code(), problem.cause(), problem.remedy());
    }
}
