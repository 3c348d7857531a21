package io.otedama.gateway.notify;

import io.otedama.PoolHealth;
import io.otedama.health.CoveredOutage;
import io.otedama.health.HealthCode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides when a health issue has lasted long enough to be notified. The outage of one daemon shows in many components, but is one
 * event for the operator, and an urgent one only if miners lack work. Every wait is limited, so no lasting issue is lost. Not
 * thread-safe.
 */
final class GracePeriods {
    static final Duration USUAL = Duration.ofSeconds(30);

    /** Outlasts the restart or upgrade of a daemon, and the pool's reconnection. */
    private static final Duration RESTART = Duration.ofMinutes(10);

    /** How long the effects of an outage may outlast it: each check must run again. */
    private static final Duration RECOVERY = Duration.ofMinutes(3);

    /** An effect may have a cause of its own, or a recipient who is not notified of the outage. */
    private static final Duration MAX_FOR_EFFECT = Duration.ofHours(1);

    private static final Set<HealthCode> NO_WALLET =
            Set.of(HealthCode.WALLET_UNREACHABLE, HealthCode.WALLET_BEHIND, HealthCode.WALLET_CHAIN_UNVERIFIED);
    private static final Set<HealthCode> NEEDS_WALLET =
            Set.of(HealthCode.FUNDS_UNVERIFIED, HealthCode.EARNINGS_UNVERIFIED, HealthCode.CLUSTER_NODE_CANNOT_LEAD);
    private static final Set<HealthCode> NEEDS_NODE =
            Set.of(HealthCode.BLOCK_STATUS_UNKNOWN, HealthCode.NODE_STALE_TEMPLATES, HealthCode.TRIAL_NO_VERDICT);
    private static final Set<String> OWN_SOURCE_DOWN =
            Set.of(HealthCode.NODE_NO_TEMPLATES.name(), HealthCode.NODE_BEHIND_UPSTREAM.name());

    /** By path, so that alternating causes add up. */
    private final Map<String, Long> unhealthySince = new HashMap<>();

    /** Also by path, but apart, because a node that is being upgraded may have been degraded by its old version for weeks. */
    private final Map<String, Outage> outages = new HashMap<>();

    /** Apart as well, because a cluster node's restart is the remedy for several of its issues. */
    private final Map<String, Long> nodeDownSince = new HashMap<>();

    /** The issues of the last {@link #RECOVERY}, because an effect may first show after its cause has ended. */
    private final Map<Key, Sighting> recent = new HashMap<>();

    private record Key(String path, String code) {
        static Key of(CurrentIssue issue) {
            return new Key(issue.path(), issue.trouble().code());
        }
    }

    private record Sighting(CurrentIssue issue, long atMillis) {}

    private record Outage(long sinceMillis, long seenMillis) {}

    /** Notes the current issues, and returns those whose wait is over. */
    List<CurrentIssue> due(List<CurrentIssue> issues, PoolHealth health, long nowMillis) {
        issues.forEach(issue -> recent.put(Key.of(issue), new Sighting(issue, nowMillis)));
        recent.values().removeIf(seen -> nowMillis - seen.atMillis >= RECOVERY.toMillis());
        List<String> paths = issues.stream().map(CurrentIssue::path).toList();
        unhealthySince.keySet().retainAll(paths);
        nodeDownSince
                .keySet()
                .retainAll(issues.stream()
                        .filter(issue -> issue.is(HealthCode.CLUSTER_NODE_DOWN))
                        .map(CurrentIssue::path)
                        .toList());
        List<CurrentIssue> due =
                issues.stream().filter(issue -> isDue(issue, health, nowMillis)).toList();
        outages.values().removeIf(outage -> nowMillis - outage.seenMillis >= RECOVERY.toMillis());
        return due;
    }

    private boolean isDue(CurrentIssue issue, PoolHealth health, long nowMillis) {
        boolean isNoTemplates = issue.is(HealthCode.NODE_NO_TEMPLATES);
        boolean isOwnSource = issue.is(HealthCode.UPSTREAM_DOWN) && lacksOnlyOwnSource(health);
        boolean isCovered = isCovered(issue, health);
        boolean isOutage = isNoTemplates || isOwnSource || isCovered || issue.isAnyOf(NO_WALLET);
        long since = isOutage ? noteOutage(issue.path(), nowMillis) : noteIssue(issue, nowMillis);
        boolean stopsMiners =
                isNoTemplates && !isCovered && workingUpstreams(health).isEmpty();
        Duration alone = isOutage && !stopsMiners ? RESTART : USUAL;
        boolean isEffect = recent.values().stream().anyMatch(seen -> explains(seen.issue, issue, isOwnSource));
        return nowMillis - since >= (isEffect ? MAX_FOR_EFFECT : alone).toMillis();
    }

    /** Returns whether something is down that miners do not need now: a spare daemon here or in a region, or a follower. */
    private static boolean isCovered(CurrentIssue issue, PoolHealth health) {
        if (issue.is(HealthCode.REGION_UNHEALTHY)) {
            return health.components().stream()
                    .filter(server -> server.component().equals(issue.component()))
                    .anyMatch(server -> Boolean.parseBoolean(server.facts().get(CoveredOutage.FACT)));
        }
        return issue.is(HealthCode.CLUSTER_NODE_CANNOT_LEAD)
                || CoveredOutage.is(issue.trouble().code(), issue.trouble().status() == Status.DOWN);
    }

    /** Returns when the wait began for an issue that is no daemon's outage. */
    private long noteIssue(CurrentIssue issue, long nowMillis) {
        long sinceMillis = unhealthySince.computeIfAbsent(issue.path(), first -> nowMillis);
        return issue.is(HealthCode.CLUSTER_NODE_DOWN)
                ? nodeDownSince.computeIfAbsent(issue.path(), first -> nowMillis)
                : sinceMillis;
    }

    /** Returns when the outage began. */
    private long noteOutage(String path, long nowMillis) {
        Outage known = outages.get(path);
        long sinceMillis = known == null ? nowMillis : known.sinceMillis;
        outages.put(path, new Outage(sinceMillis, nowMillis));
        return sinceMillis;
    }

    private static boolean explains(CurrentIssue cause, CurrentIssue effect, boolean isOwnSource) {
        String coin = CurrentIssue.scopeOf(effect.path());
        if (cause.is(coin.isEmpty() ? HealthCode.NODE_NO_TEMPLATES : HealthCode.MERGED_NO_WORK)) {
            return isOwnSource
                    || effect.isAnyOf(NEEDS_NODE)
                    || effect.isAnyOf(NO_WALLET)
                    || effect.isAnyOf(NEEDS_WALLET);
        }
        return cause.isAnyOf(NO_WALLET)
                && effect.isAnyOf(NEEDS_WALLET)
                && coin.equals(CurrentIssue.scopeOf(cause.path()));
    }

    /** A pool with upstreams lists its own nodes among their sources of work. */
    private static boolean lacksOnlyOwnSource(PoolHealth health) {
        return workingUpstreams(health)
                .filter(sources -> sources.parts().stream()
                        .allMatch(source -> source.status() == Status.UP || OWN_SOURCE_DOWN.contains(source.code())))
                .isPresent();
    }

    private static Optional<ComponentHealth> workingUpstreams(PoolHealth health) {
        return health.components().stream()
                .filter(part -> part.component().equals("upstreams") && part.status() != Status.DOWN)
                .findFirst();
    }
}
