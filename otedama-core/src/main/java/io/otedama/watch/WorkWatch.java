package io.otedama.watch;

import io.otedama.chain.BlockTemplate;
import io.otedama.chain.Hash256;
import io.otedama.health.HealthCode;
import io.otedama.internal.DelayTime;
import io.otedama.job.Job;
import io.otedama.job.JobTable;
import io.otedama.spi.ClientClass;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.spi.MiningJob;
import io.otedama.spi.PoolClock;
import io.otedama.upstream.SourceSwitch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The health checks for stale work and clock skew, both based on the node's block templates. Thread-safe, provided that
 * one thread at a time reports templates.
 */
public final class WorkWatch {
    /** How many seconds work from an unreachable node counts as fresh: half of Bitcoin's block interval. */
    public static final long MAX_TEMPLATE_AGE_SECONDS = 300;

    /**
     * The clock skew in seconds above which a problem is reported. Nodes tolerate 70 minutes, and headers two hours.
     */
    public static final long MAX_SKEW_SECONDS = 30;

    /** If no job has been built from a template within this many seconds, none will be. */
    private static final long MAX_JOB_SECONDS = 10;

    /** The name of the health component. */
    public static final String WORK = "work";

    private static final String CLOCK = "clock";

    private final JobTable jobs;
    private final PoolClock clock;
    private volatile @Nullable TemplateArrival lastArrival;
    private volatile @Nullable Long skewSeconds;

    /** The node's wall clock minus this host's monotonic clock, in milliseconds; null before the node has reported a time. */
    private volatile @Nullable Long nodeOffsetMillis;

    /** Since when every template has shown the pool's clock too far ahead; null if the latest has not. */
    private volatile @Nullable Long aheadSinceNs;

    public WorkWatch(JobTable jobs, PoolClock clock) {
        this.jobs = jobs;
        this.clock = clock;
    }

    /**
     * The latest template's tip and arrival times.
     *
     * @param atNs when the latest template arrived
     * @param sinceNs when the first template on that tip arrived
     */
    private record TemplateArrival(long atNs, Hash256 previousBlock, long sinceNs) {}

    /** Records a template that has just arrived from a node. */
    public void onTemplate(BlockTemplate template) {
        long now = clock.nanoTime();
        TemplateArrival previous = lastArrival;
        long since =
                previous != null && previous.previousBlock.equals(template.previousBlock()) ? previous.sinceNs : now;
        lastArrival = new TemplateArrival(now, template.previousBlock(), since);
        // Otherwise the chain's minimum time set curTime, not the node's clock.
        if (template.curTime() > template.minTime()) {
            nodeOffsetMillis = TimeUnit.SECONDS.toMillis(template.curTime()) - TimeUnit.NANOSECONDS.toMillis(now);
            onSkew(clock.epochMillis() / 1000 - template.curTime(), now);
        }
    }

    /**
     * Returns the present by this host's clock and, if that differs by more than the tolerated skew, by the node's. Unlike health, it
     * needs no new template to reveal a jump of this host's wall clock.
     */
    public DelayTime delayTime() {
        long now = clock.epochMillis();
        Long offset = nodeOffsetMillis;
        if (offset == null) {
            return DelayTime.of(now);
        }
        long node = offset + TimeUnit.NANOSECONDS.toMillis(clock.nanoTime());
        long tolerance = TimeUnit.SECONDS.toMillis(MAX_SKEW_SECONDS);
        return new DelayTime(Math.min(now, node + tolerance), Math.max(now, node - tolerance));
    }

    /** A template that arrives late looks as if the pool's clock had jumped ahead, so a later one must confirm a jump. */
    private void onSkew(long seconds, long nowNs) {
        if (seconds <= MAX_SKEW_SECONDS) {
            aheadSinceNs = null;
        } else if (aheadSinceNs == null) {
            aheadSinceNs = nowNs;
        }
        if (skewSeconds == null
                || aheadSinceNs == null
                || TimeUnit.NANOSECONDS.toSeconds(nowNs - aheadSinceNs) >= MAX_SKEW_SECONDS) {
            skewSeconds = seconds;
        }
    }

    /** Returns the seconds since the last template, or 0 before the first. */
    public long templateAgeSeconds() {
        TemplateArrival arrival = lastArrival;
        return arrival == null ? 0 : TimeUnit.NANOSECONDS.toSeconds(clock.nanoTime() - arrival.atNs());
    }

    /** Returns whether there is a job for miners that is probably not stale. */
    public boolean isFresh(Status node) {
        return isFresh(node, MAX_TEMPLATE_AGE_SECONDS);
    }

    /**
     * Returns whether work is fresh, with the given maximum template age. A healthy node vouches for its template at
     * any age. For an unhealthy node only the age counts, since it may respond and yet have only stale work.
     */
    public boolean isFresh(Status node, long timeoutSeconds) {
        return isFresh(() -> node, timeoutSeconds);
    }

    /** Like {@link #isFresh(Status, long)}, but evaluates the node's health only if the template is too old. */
    public boolean isFresh(Supplier<Status> node, long timeoutSeconds) {
        return jobs.newest() != null
                && !isJobBehindTemplates(timeoutSeconds)
                && (templateAgeSeconds() <= timeoutSeconds || node.get() == Status.UP);
    }

    /**
     * Returns whether templates have been on a different tip than the newest job for longer than the timeout, which
     * means that no job can be built from them.
     */
    private boolean isJobBehindTemplates(long timeoutSeconds) {
        MiningJob job = jobs.newest();
        TemplateArrival arrival = lastArrival;
        return job != null
                && arrival != null
                && !job.previousBlock().equals(arrival.previousBlock)
                && TimeUnit.NANOSECONDS.toSeconds(clock.nanoTime() - arrival.sinceNs) > timeoutSeconds;
    }

    /**
     * Returns why there is no fresh work: the given node problem, unless no job can be built from the node's templates.
     */
    public String staleReason(String nodeProblem) {
        return isJobBehindTemplates(MAX_JOB_SECONDS)
                ? "no job can be built from the node's new templates; see the log"
                : nodeProblem;
    }

    /**
     * Returns the health of the pool's work. If there is no fresh work, it gives the node's cause, if any.
     *
     * @param portTimeoutSeconds how long the mining ports stay open without work; 0 if they are never closed
     */
    public ComponentHealth work(ComponentHealth node, long portTimeoutSeconds) {
        MiningJob job = jobs.newest();
        if (job == null) {
            return withCause(ComponentHealth.down(WORK, "no job yet"), node);
        }
        ComponentHealth health = miningHealth(job);
        String reason = staleReason("no node has supplied a current template for a long time");
        if (portTimeoutSeconds > 0 && !isFresh(node.status(), portTimeoutSeconds)) {
            health = withCause(ComponentHealth.down(WORK, reason + ": the mining ports are closed"), node);
        } else if (!isFresh(node.status()) || isJobBehindTemplates(MAX_JOB_SECONDS)) {
            health = withCause(
                    ComponentHealth.degraded(WORK, reason + ": miners may be working on a stale block"), node);
        }
        return health.with("height", job.height()).with("templateAgeSeconds", templateAgeSeconds());
    }

    /** Like {@link #work}, for a pool with upstreams, given the health of its sources. */
    public ComponentHealth workFrom(ComponentHealth sources) {
        MiningJob job = jobs.newest();
        if (job == null || sources.status() == Status.DOWN) {
            return withCause(ComponentHealth.down(WORK, "no source supplies valid work"), sources);
        }
        ComponentHealth health = miningHealth(job);
        if (health.status() != Status.UP && job instanceof Job issued && issued.upstream() != null) {
            health = health.dueTo(HealthCode.UPSTREAM_COINBASE_TOO_LARGE, SourceSwitch.COINBASE_REMEDY);
        }
        return health.with("height", job.height());
    }

    /** Returns whether the node's latest template is probably still valid, whichever job the miners have. */
    public boolean hasCurrentTemplate(Status node) {
        return node == Status.UP || (node == Status.DEGRADED && templateAgeSeconds() <= MAX_TEMPLATE_AGE_SECONDS);
    }

    /** Some chains always need a coinbase too large for the smallest miners, which is not a health problem. */
    private static ComponentHealth miningHealth(MiningJob job) {
        String mining = "mining at height " + job.height();
        ClientClass smallest = job.variants().get(0).clientClass();
        if (smallest == ClientClass.all().get(0)) {
            return ComponentHealth.up(WORK, mining);
        }
        String detail = mining + "; miners limited to less than " + smallest.maxCoinbaseBytes()
                + " bytes of coinbase are rejected";
        return smallest.compareTo(ClientClass.UNKNOWN) <= 0
                ? ComponentHealth.up(WORK, detail)
                : ComponentHealth.degraded(WORK, detail)
                        .dueTo(
                                HealthCode.COINBASE_TOO_LARGE,
                                "Wait for the next block. If your miners support a larger coinbase, list them in a file "
                                        + "named by the firmware setting.");
    }

    private static ComponentHealth withCause(ComponentHealth work, ComponentHealth node) {
        return node.cause().isEmpty()
                ? work.dueTo(HealthCode.NO_WORK, "Check the log for why no job can be built from the node's templates.")
                : work.becauseOf(node);
    }

    public ComponentHealth clock() {
        Long skew = skewSeconds;
        if (skew == null) {
            return ComponentHealth.up(CLOCK, "no node time to compare with yet");
        }
        ComponentHealth health = Math.abs(skew) <= MAX_SKEW_SECONDS
                ? ComponentHealth.up(CLOCK, "matches the node's clock")
                : ComponentHealth.degraded(
                                CLOCK,
                                "differs from the node's by " + Math.abs(skew) + " s: one of the two clocks is wrong")
                        .dueTo(HealthCode.CLOCK_SKEW, "Synchronise both hosts with NTP.");
        return health.with("skewSeconds", skew);
    }
}
