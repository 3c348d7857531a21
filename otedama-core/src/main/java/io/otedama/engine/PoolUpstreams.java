package io.otedama.engine;

import io.otedama.host.PoolMeters;
import io.otedama.job.TemplateFollower;
import io.otedama.metrics.HashrateEstimate;
import io.otedama.metrics.HashrateWindow;
import io.otedama.session.ClientCensus;
import io.otedama.spi.PoolClock;
import io.otedama.upstream.SourceContext;
import io.otedama.upstream.SourceSwitch;
import io.otedama.upstream.WorkSources;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs a pool's {@link SourceSwitch} on its job thread. Exists only in a pool with upstreams. */
final class PoolUpstreams {
    private final TemplateFollower follower;
    private final SourceSwitch sources;
    private final AtomicBoolean stepQueued = new AtomicBoolean();

    PoolUpstreams(WorkSources config, SourceContext context, ClientCensus miners, TemplateFollower follower) {
        this.follower = follower;
        this.sources = new SourceSwitch(config, context, miners, this::requestStep);
    }

    /** Returns the pool's hashes per second, averaged over five minutes. */
    static BigInteger hashrate(HashrateEstimate estimate, PoolClock clock) {
        double rate = estimate.hashesPerSecond(HashrateWindow.FIVE_MINUTES, clock.epochMillis());
        return Double.isFinite(rate) ? BigDecimal.valueOf(rate).toBigInteger() : BigInteger.ZERO;
    }

    /** Connects to the upstreams. Call before the node and the follower start. */
    void start(PoolMeters meters) {
        follower.takeTurns(sources::step);
        meters.gauge(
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
}
