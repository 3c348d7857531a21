package io.otedama.gateway.route;

import io.otedama.PoolHealth;
import io.otedama.Trouble;
import io.otedama.gateway.view.Cached;
import io.otedama.gateway.view.MinerNotice;
import io.otedama.gateway.view.PoolSource;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import io.otedama.spi.PoolClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * The liveness, readiness and startup probes. A degraded pool still counts as ready, for example with one of two nodes down.
 * The pool's health is read at most four times a second. Thread-safe.
 */
public final class HealthProbe {
    private static final long MAX_AGE_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final Pattern FIGURE = Pattern.compile("-?[0-9]+(\\.[0-9]+)?|[0-9a-f]{64}|true|false");

    /** Matches generic component names, but not host addresses or file paths. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9 -]*");

    private final Cached<PoolHealth> newest;

    public HealthProbe(PoolSource pool, PoolClock clock) {
        this.newest = new Cached<>(pool::health, clock, MAX_AGE_NS, Duration.ZERO);
    }

    /**
     * The response of a probe.
     *
     * @param reasons why the status is DOWN, one sentence each
     * @param components the health of each component and its parts
     * @param hasWork whether miners have a current job
     * @param troubles the current health issues, worst first
     * @param notices their effect on miners
     */
    public record Report(
            Status status,
            List<String> reasons,
            List<ComponentHealth> components,
            boolean hasWork,
            List<Trouble> troubles,
            List<MinerNotice> notices) {
        boolean isGood() {
            return status != Status.DOWN;
        }

        /** Returns the report for anonymous clients: which components are down, without the free-text details. */
        Report forStrangers() {
            List<ComponentHealth> told =
                    components.stream().map(HealthProbe::forStrangers).toList();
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
                    troubles.stream().map(Trouble::withoutDetail).toList(),
                    notices);
        }

        /** Returns the report for clients that may not read anything about the pool. */
        Report withoutDetail() {
            return new Report(status, List.of(), List.of(), hasWork, List.of(), List.of());
        }
    }

    /** Returns the liveness report, which is DOWN only if the process needs a restart. */
    public Report live() {
        PoolHealth health = newest.get();
        return report(health.live(), Status.UP, health);
    }

    /** Returns the startup report, which is DOWN until the pool has started. */
    public Report startup() {
        PoolHealth health = newest.get();
        return report(health.started(), Status.UP, health);
    }

    /** Returns the readiness report, which is DOWN while miners should connect elsewhere. */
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
                health.troubles(),
                MinerNotice.of(health));
    }

    /**
     * Redacts a component's health for anonymous clients. Status, numeric facts, cause and remedy remain; free text is
     * removed, because it can contain addresses, paths and the operator's notes.
     */
    public static ComponentHealth forStrangers(ComponentHealth health) {
        return forStrangers(health, health.component());
    }

    private static ComponentHealth forStrangers(ComponentHealth health, String name) {
        Map<String, String> figures = new TreeMap<>(health.facts());
        figures.values().removeIf(value -> !FIGURE.matcher(value).matches());
        List<ComponentHealth> inside = new ArrayList<>();
        for (ComponentHealth part : health.parts()) {
            boolean named = NAME.matcher(part.component()).matches();
            inside.add(forStrangers(part, named ? part.component() : name + " " + (inside.size() + 1)));
        }
        return new ComponentHealth(name, health.status(), "", figures, inside, health.cause(), health.remedy());
    }
}
