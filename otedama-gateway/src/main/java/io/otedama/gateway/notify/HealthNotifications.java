package io.otedama.gateway.notify;

import io.otedama.PoolHealth;
import io.otedama.PoolState;
import io.otedama.Trouble;
import io.otedama.gateway.notify.Notification.Kind;
import io.otedama.health.HealthCode;
import io.otedama.spi.ComponentHealth;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports each lasting health issue once, and then its resolution, also across a restart or a change of leader. Not
 * thread-safe.
 */
final class HealthNotifications {
    /** An issue reported longer than this before a restart may have ended and recurred unseen, so it is reported again. */
    static final Duration MAX_REPORT_AGE = Duration.ofHours(1);

    /** After a start, the outcome checks need this long to gather the evidence for an issue again. */
    private static final Duration OUTCOME_GRACE_PERIOD = Duration.ofMinutes(20);

    private static final Set<String> LEADERLESS =
            Set.of(HealthCode.CLUSTER_NO_LEADER.name(), HealthCode.CLUSTER_WITNESS_LEADS.name());

    private final Outbox outbox;
    private final long startMillis;
    private final GracePeriods gracePeriods = new GracePeriods();

    /** Kept until the component recovers, so that alternating causes are not reported repeatedly. */
    private final List<ReportedIssue> reported = new ArrayList<>();

    HealthNotifications(Outbox outbox, long nowMillis) {
        this.outbox = outbox;
        this.startMillis = nowMillis;
        reported.addAll(outbox.reportedIssues());
    }

    List<Notification> check(PoolHealth health, long nowMillis) {
        List<CurrentIssue> issues = CurrentIssue.allOf(health);
        // Until its pool has closed, a former leader has a follower's view of the cluster.
        boolean isDeposed = issues.stream().anyMatch(issue -> issue.is(HealthCode.CLUSTER_LEADERSHIP_LOST));
        return check(health, issues, entry -> !isDeposed, nowMillis);
    }

    /**
     * Checks a cluster node that runs no pool. An issue from its time as the leader has passed to the next one, and this node
     * cannot see whether it has ended.
     *
     * @param hasLeader whether another node is the leader, and so reports the issues
     */
    List<Notification> checkAsFollower(PoolHealth health, boolean hasLeader, long nowMillis) {
        if (hasLeader) {
            reported.removeIf(this::isOld);
        }
        List<CurrentIssue> own = CurrentIssue.allOf(health);
        Predicate<ReportedIssue> hasEnded =
                entry -> (entry.atMillis() > startMillis || LEADERLESS.contains(entry.code()))
                        && own.stream().noneMatch(entry::continuesAs);
        return check(health, hasLeader ? List.of() : own, hasEnded, nowMillis);
    }

    private boolean isOld(ReportedIssue entry) {
        return startMillis - entry.atMillis() > MAX_REPORT_AGE.toMillis();
    }

    /**
     * @param issues the issues in {@code health} that no other cluster node reports
     * @param mayResolve selects the reported issues whose end this node can see
     */
    private List<Notification> check(
            PoolHealth health, List<CurrentIssue> issues, Predicate<ReportedIssue> mayResolve, long nowMillis) {
        List<Notification> notifications = new ArrayList<>();
        for (CurrentIssue issue : gracePeriods.due(issues, health, nowMillis)) {
            if (!isReported(issue)) {
                reported.removeIf(entry -> entry.component().equals(issue.component()) && entry.continuesAs(issue));
                reported.add(ReportedIssue.of(issue, nowMillis));
                notifications.add(issueNotification(issue, nowMillis));
            }
        }
        for (String name :
                reported.stream().map(ReportedIssue::component).distinct().toList()) {
            if (canDetectRecovery(name, health, nowMillis)) {
                endedIssues(name, issues, mayResolve).forEach((check, ended) -> {
                    reported.removeAll(ended);
                    notifications.add(recoveryNotification(name, check, ended, health, nowMillis));
                });
            }
        }
        outbox.reportedIssues(reported);
        return notifications;
    }

    private boolean isReported(CurrentIssue issue) {
        return reported.stream().anyMatch(entry -> !isOld(entry) && entry.covers(issue));
    }

    /** Returns a component's reported issues that have ended, by outcome check. The key is empty if all of it has recovered. */
    private Map<String, List<ReportedIssue>> endedIssues(
            String name, List<CurrentIssue> issues, Predicate<ReportedIssue> mayResolve) {
        List<ReportedIssue> entries = reported.stream()
                .filter(entry -> entry.component().equals(name))
                .filter(mayResolve)
                .toList();
        List<CurrentIssue> remaining =
                issues.stream().filter(issue -> issue.component().equals(name)).toList();
        if (remaining.isEmpty()) {
            boolean hasMoved =
                    entries.stream().anyMatch(entry -> issues.stream().anyMatch(entry::continuesAs));
            return hasMoved || entries.isEmpty() ? Map.of() : Map.of("", entries);
        }
        List<String> failingChecks = remaining.stream().map(CurrentIssue::check).toList();
        // While the component itself fails, its checks are unknown. And unless a remaining issue is reported,
        // nothing would report the recovery of the whole component later.
        if (failingChecks.contains("") || remaining.stream().noneMatch(this::isReported)) {
            return Map.of();
        }
        return entries.stream()
                .filter(entry -> !entry.check().isEmpty() && !failingChecks.contains(entry.check()))
                .collect(Collectors.groupingBy(ReportedIssue::check));
    }

    /**
     * Returns whether the absence of an issue means that the component has recovered. After a start, an issue takes a
     * while to reappear, and only a running pool has all of its components.
     */
    private boolean canDetectRecovery(String name, PoolHealth health, long nowMillis) {
        boolean isFromBeforeStart =
                reported.stream().anyMatch(entry -> entry.component().equals(name) && entry.atMillis() <= startMillis);
        Duration gracePeriod =
                isFromBeforeStart && name.equals(CurrentIssue.OUTCOMES) ? OUTCOME_GRACE_PERIOD : GracePeriods.USUAL;
        return nowMillis - startMillis >= gracePeriod.toMillis()
                && (health.state() == PoolState.RUNNING
                        || health.components().stream()
                                .anyMatch(entry -> entry.component().equals(name)));
    }

    /** Creates the notification for a new issue. The detail comes last, because some recipients truncate the text. */
    private static Notification issueNotification(CurrentIssue current, long nowMillis) {
        Trouble issue = current.trouble();
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("component", issue.component());
        facts.put("status", issue.status().name());
        facts.put("code", issue.code());
        facts.put("cause", issue.cause());
        facts.put("remedy", issue.remedy());
        if (issue.sinceMillis() != null) {
            facts.put("since", Instant.ofEpochMilli(issue.sinceMillis()).toString());
        }
        if (!current.check().isEmpty()) {
            facts.put("check", current.check()); // Otherwise two coins' events could have the same ID.
        }
        String text = issue.cause() + ". " + issue.remedy() + " (" + issue.detail() + ")";
        return new Notification(current.kind(), nowMillis, Notification.withTypedNames(text), facts, current.topics());
    }

    private static Notification recoveryNotification(
            String name, String check, List<ReportedIssue> ended, PoolHealth health, long nowMillis) {
        String causes = ended.stream().map(ReportedIssue::cause).distinct().collect(Collectors.joining("; "));
        String detail = named(name, health.components())
                .flatMap(component -> check.isEmpty() ? Stream.of(component) : named(check, component.parts()))
                .map(ComponentHealth::detail)
                .filter(text -> !text.isBlank())
                .findFirst()
                .orElse("the issue has ended (" + causes + ")");
        String path = CurrentIssue.pathOf(name, check);
        Map<String, Object> facts = Map.of("component", path, "status", ComponentHealth.Status.UP.name());
        Set<String> topics =
                ended.stream().flatMap(entry -> entry.topics().stream()).collect(Collectors.toSet());
        return new Notification(
                Kind.COMPONENT_UP, nowMillis, Notification.withTypedNames(path + ": " + detail), facts, topics);
    }

    private static Stream<ComponentHealth> named(String name, List<ComponentHealth> components) {
        return components.stream().filter(component -> component.component().equals(name));
    }
}
