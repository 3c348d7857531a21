package io.otedama.gateway.notify;

import io.otedama.PoolHealth;
import io.otedama.PoolState;
import io.otedama.Trouble;
import io.otedama.gateway.notify.Notification.Kind;
import io.otedama.spi.ComponentHealth;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reports each lasting health issue once, and then its resolution, also across a restart or a change of leader. Not
 * thread-safe.
 */
final class HealthNotifications {
    /** An issue that ends sooner is not reported. */
    static final Duration GRACE_PERIOD = Duration.ofSeconds(30);

    /** An issue reported longer than this before a restart may have ended and recurred unseen, so it is reported again. */
    static final Duration MAX_REPORT_AGE = Duration.ofHours(1);

    /** After a start, the outcome checks need this long to gather the evidence for an issue again. */
    private static final Duration OUTCOME_GRACE_PERIOD = Duration.ofMinutes(20);

    private static final String OUTCOMES = "outcomes";
    private static final String REGION_PREFIX = "region ";

    private final Outbox outbox;
    private final long startMillis;
    private final Map<String, Long> unhealthySince = new HashMap<>();

    /** Kept until the component recovers, so that alternating causes are not reported repeatedly. */
    private final List<ReportedIssue> reported = new ArrayList<>();

    /** A health issue that recipients were already notified of. */
    record ReportedIssue(String component, String cause, long atMillis) {}

    HealthNotifications(Outbox outbox, long nowMillis) {
        this.outbox = outbox;
        this.startMillis = nowMillis;
        reported.addAll(outbox.reportedIssues());
        reported.removeIf(entry -> nowMillis - entry.atMillis > MAX_REPORT_AGE.toMillis());
    }

    List<Notification> check(PoolHealth health, long nowMillis) {
        return check(health, health.troubles(), nowMillis);
    }

    /**
     * @param ownIssues the issues in {@code health} that no other cluster node reports
     */
    List<Notification> check(PoolHealth health, List<Trouble> ownIssues, long nowMillis) {
        List<Trouble> issues =
                ownIssues.stream().flatMap(issue -> perServer(issue, health)).toList();
        List<Notification> notifications = new ArrayList<>();
        unhealthySince
                .keySet()
                .retainAll(issues.stream().map(Trouble::component).toList());
        for (Trouble issue : issues) {
            long since = unhealthySince.computeIfAbsent(issue.component(), first -> nowMillis);
            if (nowMillis - since >= GRACE_PERIOD.toMillis()
                    && !causesOf(issue.component()).contains(issue.cause())) {
                reported.add(new ReportedIssue(issue.component(), issue.cause(), nowMillis));
                notifications.add(issueNotification(issue, nowMillis));
            }
        }
        for (String name :
                reported.stream().map(ReportedIssue::component).distinct().toList()) {
            if (canDetectRecovery(name, health, nowMillis)
                    && !unhealthySince.containsKey(name)
                    && (name.startsWith(REGION_PREFIX)
                            || issues.stream().map(Trouble::cause).noneMatch(causesOf(name)::contains))) {
                reported.removeIf(entry -> entry.component.equals(name));
                notifications.add(recoveryNotification(name, health, nowMillis));
            }
        }
        outbox.reportedIssues(reported);
        return notifications;
    }

    /** Health merges issues by cause, but one regional server's outage must not hide that of the next. */
    private static Stream<Trouble> perServer(Trouble issue, PoolHealth health) {
        if (!issue.component().startsWith(REGION_PREFIX)) {
            return Stream.of(issue);
        }
        return health.components().stream()
                .filter(server -> server.cause().equals(issue.cause()))
                .map(server -> new PoolHealth(health.state(), true, true, true, List.of(), List.of(server)))
                .flatMap(alone -> alone.troubles().stream());
    }

    private List<String> causesOf(String component) {
        return reported.stream()
                .filter(entry -> entry.component.equals(component))
                .map(ReportedIssue::cause)
                .toList();
    }

    /**
     * Returns whether the absence of an issue means that the component has recovered. After a start, an issue takes a
     * while to reappear, and only a running pool has all of its components.
     */
    private boolean canDetectRecovery(String name, PoolHealth health, long nowMillis) {
        Duration gracePeriod = name.equals(OUTCOMES) ? OUTCOME_GRACE_PERIOD : GRACE_PERIOD;
        return nowMillis - startMillis >= gracePeriod.toMillis()
                && (health.state() == PoolState.RUNNING
                        || health.components().stream()
                                .anyMatch(entry -> entry.component().equals(name)));
    }

    /** Creates the notification for a new issue. The detail comes last, because some recipients truncate the text. */
    private static Notification issueNotification(Trouble issue, long nowMillis) {
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("component", issue.component());
        facts.put("status", issue.status().name());
        facts.put("code", issue.code());
        facts.put("cause", issue.cause());
        facts.put("remedy", issue.remedy());
        if (issue.sinceMillis() != null) {
            facts.put("since", Instant.ofEpochMilli(issue.sinceMillis()).toString());
        }
        Kind kind = concernsPayments(issue) ? Kind.PAYMENTS_HELD : Kind.COMPONENT_DOWN;
        return new Notification(
                kind, nowMillis, issue.cause() + ". " + issue.remedy() + " (" + issue.detail() + ")", facts);
    }

    /**
     * Returns whether an issue concerns payments. The detail of a failed outcome check starts with the check's name.
     */
    private static boolean concernsPayments(Trouble issue) {
        return issue.component().equals(OUTCOMES)
                ? issue.detail().startsWith("payment") || issue.detail().startsWith("payability")
                : issue.component().startsWith("payments");
    }

    private static Notification recoveryNotification(String name, PoolHealth health, long nowMillis) {
        String detail = health.components().stream()
                .filter(component -> component.component().equals(name))
                .map(ComponentHealth::detail)
                .findFirst()
                .orElse("");
        Map<String, Object> facts = Map.of("component", name, "status", ComponentHealth.Status.UP.name());
        return new Notification(Kind.COMPONENT_UP, nowMillis, name + ": " + detail, facts);
    }
}
