package io.otedama.gateway.route;

import io.otedama.PoolHealth;
import io.otedama.gateway.view.Cached;
import io.otedama.gateway.view.IssueView;
import io.otedama.gateway.view.MinerNotice;
import io.otedama.gateway.view.PoolSource;
import io.otedama.operation.PrintedCommand;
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

    private static final Pattern SAFE_FACT = Pattern.compile("-?[0-9]+(\\.[0-9]+)?|[0-9a-f]{64}|true|false");

    /** Matches generic component names, but not host addresses or file paths. */
    private static final Pattern GENERIC_NAME = Pattern.compile("[A-Za-z][A-Za-z0-9 -]*");

    private final Cached<PoolHealth> cachedHealth;

    public HealthProbe(PoolSource pool, PoolClock clock) {
        this.cachedHealth = new Cached<>(pool::health, clock, MAX_AGE_NS, Duration.ZERO);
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
            List<IssueView> troubles,
            List<MinerNotice> notices) {
        boolean isPassing() {
            return status != Status.DOWN;
        }

        /** Returns the report for anonymous clients: which components are down, without the free-text details. */
        Report redacted() {
            List<ComponentHealth> redactedComponents =
                    components.stream().map(HealthProbe::redacted).toList();
            List<String> down = reasons.isEmpty()
                    ? List.of()
                    : redactedComponents.stream()
                            .filter(part -> part.status() == Status.DOWN)
                            .map(part -> part.component() + " is down")
                            .toList();
            return new Report(
                    status,
                    down,
                    redactedComponents,
                    hasWork,
                    troubles.stream().map(IssueView::withoutDetail).toList(),
                    notices);
        }

        /** Returns the report for clients that may not read anything about the pool. */
        Report withoutDetail() {
            return new Report(status, List.of(), List.of(), hasWork, List.of(), List.of());
        }
    }

    /** Returns the liveness report, which is DOWN only if the process needs a restart. */
    public Report live() {
        PoolHealth health = cachedHealth.get();
        return report(health.live(), Status.UP, health);
    }

    /** Returns the startup report, which is DOWN until the pool has started. */
    public Report startup() {
        PoolHealth health = cachedHealth.get();
        return report(health.started(), Status.UP, health);
    }

    /** Returns the readiness report, which is DOWN while miners should connect elsewhere. */
    public Report ready() {
        PoolHealth health = cachedHealth.get();
        return report(health.ready(), health.status(), health);
    }

    private static Report report(boolean passing, Status status, PoolHealth health) {
        return new Report(
                passing ? status : Status.DOWN,
                passing ? List.of() : health.reasons(),
                health.components(),
                health.hasWork(),
                IssueView.of(health),
                MinerNotice.of(health));
    }

    /**
     * Redacts a component's health for anonymous clients. Status, numeric facts, cause and remedy remain; free text is
     * removed, because it can contain addresses, paths and the operator's notes.
     */
    public static ComponentHealth redacted(ComponentHealth health) {
        return redacted(health, health.component());
    }

    private static ComponentHealth redacted(ComponentHealth health, String name) {
        Map<String, String> safeFacts = new TreeMap<>(health.facts());
        safeFacts.values().removeIf(value -> !SAFE_FACT.matcher(value).matches());
        List<ComponentHealth> redactedParts = new ArrayList<>();
        for (ComponentHealth part : health.parts()) {
            boolean genericName = GENERIC_NAME.matcher(part.component()).matches();
            redactedParts.add(redacted(part, genericName ? part.component() : name + " " + (redactedParts.size() + 1)));
        }
        return new ComponentHealth(
                name,
                health.status(),
                "",
                safeFacts,
                redactedParts,
                health.cause(),
                PrintedCommand.withoutPaths(health.remedy()),
                health.code());
    }
}
