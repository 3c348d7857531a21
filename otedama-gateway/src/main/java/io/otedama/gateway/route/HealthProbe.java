package io.otedama.gateway.route;

import io.otedama.PoolHealth;
import io.otedama.Trouble;
import io.otedama.gateway.view.Cached;
import io.otedama.gateway.view.PoolSource;
import io.otedama.gateway.view.PublicHealth;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * What an orchestrator asks. Degraded is not dead: a pool with one node of two is ready. Any thread. However many ask, one of
 * them looks, four times a second at most.
 */
public final class HealthProbe {
    private static final long MAX_AGE_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Cached<PoolHealth> newest;

    public HealthProbe(PoolSource pool, PoolClock clock) {
        this.newest = new Cached<>(pool::health, clock, MAX_AGE_NS, Duration.ZERO);
    }

    /**
     * @param reasons why it is DOWN, one sentence each
     * @param components with their parts
     * @param hasWork whether miners have work
     * @param troubles the worst first
     */
    public record Report(
            Status status,
            List<String> reasons,
            List<ComponentHealth> components,
            boolean hasWork,
            List<Trouble> troubles) {
        boolean isGood() {
            return status != Status.DOWN;
        }

        /** For those without a credential: which parts are down, and not the words about it. */
        Report forStrangers() {
            List<ComponentHealth> told =
                    components.stream().map(PublicHealth::of).toList();
            List<String> down = reasons.isEmpty()
                    ? List.of()
                    : told.stream()
                            .filter(part -> part.status() == Status.DOWN)
                            .map(part -> part.component() + " is down")
                            .toList();
            return new Report(
                    status,
                    down,
                    told,
                    hasWork,
                    troubles.stream().map(Trouble::withoutDetail).toList());
        }

        /** For those who may not look into the pool. */
        Report withoutDetail() {
            return new Report(status, List.of(), List.of(), hasWork, List.of());
        }
    }

    /** DOWN when only a new process helps. */
    public Report live() {
        PoolHealth health = newest.get();
        return report(health.live(), Status.UP, health);
    }

    /** DOWN until the pool has begun. */
    public Report startup() {
        PoolHealth health = newest.get();
        return report(health.started(), Status.UP, health);
    }

    /** DOWN while miners should go elsewhere. */
    public Report ready() {
        PoolHealth health = newest.get();
        return report(health.ready(), health.status(), health);
    }

    private static Report report(boolean good, Status status, PoolHealth health) {
        return new Report(
                good ? status : Status.DOWN,
                good ? List.of() : health.reasons(),
                health.components(),
                health.hasWork(),
                health.troubles());
    }
}
