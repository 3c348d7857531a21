package io.otedama;

import io.otedama.chain.BlockTemplate;
import io.otedama.event.PoolEvent;
import io.otedama.job.JobFactory;
import io.otedama.job.JobPublisher;
import io.otedama.job.Solution;
import io.otedama.job.TemplateFollower;
import io.otedama.metrics.HashrateEstimate;
import io.otedama.metrics.HashrateWindow;
import io.otedama.pipeline.Refusals;
import io.otedama.security.detect.AlarmKind;
import io.otedama.session.ClientCensus;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MetricsSink.Counter;
import io.otedama.spi.MiningJob.Purpose;
import io.otedama.spi.PoolClock;
import io.otedama.spi.UpstreamPool;
import io.otedama.spi.UpstreamVerdict;
import io.otedama.upstream.OwnJobs;
import io.otedama.upstream.SourceContext;
import io.otedama.upstream.SourceObserver;
import io.otedama.upstream.SourceSwitch;
import io.otedama.upstream.WorkSources;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a pool's {@link SourceSwitch} to its job thread, its own templates, its events and its metrics. Exists only
 * in a pool with upstreams.
 */
final class PoolUpstreams implements OwnJobs, SourceObserver {

    private static final Logger LOG = LoggerFactory.getLogger(PoolUpstreams.class);

    private final PoolParts parts;
    private final PoolClock clock;
    private final TemplateFollower follower;
    private final JobFactory factory;
    private final Refusals refusals;
    private final SourceSwitch sources;
    private final AtomicBoolean stepQueued = new AtomicBoolean();
    private final Map<UpstreamVerdict, Counter> verdicts = new EnumMap<>(UpstreamVerdict.class);
    private final Counter failovers;

    /**
     * @param versionMask the version bits that miners may roll
     * @param clients the open sessions
     */
    PoolUpstreams(
            RunningPool pool,
            TemplateFollower follower,
            JobFactory factory,
            JobPublisher publisher,
            int versionMask,
            ClientCensus clients) {
        this.parts = pool.parts();
        this.clock = parts.settings.clock;
        this.follower = follower;
        this.factory = factory;
        this.refusals = pool.books().pipeline().refusals();
        MetricsSink metrics = parts.meters.sink();
        for (UpstreamVerdict verdict : UpstreamVerdict.values()) {
            String outcome = verdict.name().toLowerCase(Locale.ROOT).replace('_', '.');
            verdicts.put(
                    verdict,
                    metrics.counter(
                            "upstream.shares." + outcome,
                            "Shares for upstream pools, by outcome: " + outcome.replace('.', ' ')));
        }
        this.failovers = metrics.counter("upstream.failovers", "Changes of work source, other than weighted turns");
        WorkSources config = parts.settings.upstreams;
        SourceContext context = new SourceContext(
                pool.books().own().coin().chain(),
                new UpstreamPool.Request(
                        config.extranonceBytes(), versionMask, pool.algorithm().shareMultiplier()),
                parts.jobs,
                publisher,
                this,
                () -> hashrate(pool.books().pipeline().hashrate()),
                parts.settings.follower.refreshInterval(),
                clock,
                this,
                parts.settings.vardiff.startDifficulty().max(parts.settings.floor()),
                clients::highestMinimum);
        this.sources = new SourceSwitch(config, context, this::requestStep);
    }

    private BigInteger hashrate(HashrateEstimate estimate) {
        double rate = estimate.hashesPerSecond(HashrateWindow.FIVE_MINUTES, clock.epochMillis());
        return Double.isFinite(rate) ? BigDecimal.valueOf(rate).toBigInteger() : BigInteger.ZERO;
    }

    /** Connects to the upstreams. Call before the node and the follower start. */
    void start() {
        follower.takeTurns(sources::step);
        parts.meters.gauge(
                "upstream.sources.down",
                "Work sources that are down or waiting for failback",
                () -> (double) sources.statuses().stream()
                        .filter(source -> !source.problem().isEmpty())
                        .count());
        sources.start();
    }

    /** At most one step waits for the job thread, however fast an upstream sends. */
    private void requestStep() {
        if (stepQueued.compareAndSet(false, true)) {
            follower.execute(() -> {
                stepQueued.set(false);
                sources.step();
            });
        }
    }

    SourceSwitch sources() {
        return sources;
    }

    @Override
    public @Nullable BlockTemplate template() {
        return parts.health.nodeVouches() ? follower.usableTemplate() : null;
    }

    @Override
    public boolean isReserveExhausted() {
        return refusals.isReserveSpent();
    }

    @Override
    public void resume(Purpose purpose) {
        follower.resume(purpose);
    }

    @Override
    public void pause() {
        follower.pause();
    }

    @Override
    public boolean takeRedifficultyRequest() {
        return follower.takeRedifficultyRequest();
    }

    @Override
    public long takeJobNumber() {
        return factory.takeNumber();
    }

    @Override
    public void onFailover(String source) {
        failovers.increment();
        parts.events.publish(new PoolEvent.SourceChanged(clock.epochMillis(), source));
    }

    @Override
    public void onBlock(String source, Solution solution) {
        LOG.info(
                "Block {} found at height {} on a job of upstream {}, and forwarded to it",
                solution.blockHash(),
                solution.job().height(),
                source);
        parts.events.publish(new PoolEvent.UpstreamBlock(
                clock.epochMillis(), source, solution.job().height(), solution.blockHash()));
    }

    @Override
    public void onVerdict(UpstreamVerdict verdict) {
        Objects.requireNonNull(verdicts.get(verdict)).increment();
    }

    @Override
    public void onAlarm(AlarmKind kind, String subject, String detail) {
        parts.attacks.raise(kind, subject, detail);
    }
}
