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

/**
 * Reports each lasting health issue once, and then its resolution, also across a restart or a change of leader. Not
 * thread-safe.
 */
final class HealthNotifications {
    /** An issue that ends sooner is not reported. */
    static final Duration PATIENCE = Duration.ofSeconds(30);

    /** An issue reported longer than this before a restart may have ended and recurred unseen, so it is reported again. */
    static final Duration MEMORY = Duration.ofHours(1);

    /** After a start, the outcome checks need this long to gather the evidence for an issue again. */
    private static final Duration OUTCOME_PATIENCE = Duration.ofMinutes(20);

    private static final String OUTCOMES = "outcomes";

    private final Outbox outbox;
    private final long startMillis;
    private final Map<String, Long> troubledSince = new HashMap<>();

    /** Kept until the component recovers, so that alternating causes are not reported repeatedly. */
    private final List<Told> told = new ArrayList<>();

    /** A health issue that recipients were already notified of. */
    record Told(String component, String cause, long atMillis) {}

    HealthNotifications(Outbox outbox, long nowMillis) {
        this.outbox = outbox;
        this.startMillis = nowMillis;
        told.addAll(outbox.toldTroubles());
        told.removeIf(one -> nowMillis - one.atMillis > MEMORY.toMillis());
    }

    List<Notification> look(PoolHealth health, long nowMillis) {
        return look(health, health.troubles(), nowMillis);
    }

    /**
     * @param troubles the issues in {@code health} that no other cluster node reports
     */
    List<Notification> look(PoolHealth health, List<Trouble> troubles, long nowMillis) {
        List<Notification> news = new ArrayList<>();
        troubledSince
                .keySet()
                .retainAll(troubles.stream().map(Trouble::component).toList());
        for (Trouble trouble : troubles) {
            long since = troubledSince.computeIfAbsent(trouble.component(), first -> nowMillis);
            if (nowMillis - since >= PATIENCE.toMillis()
                    && !causesOf(trouble.component()).contains(trouble.cause())) {
                told.add(new Told(trouble.component(), trouble.cause(), nowMillis));
                news.add(begun(trouble, nowMillis));
            }
        }
        for (String name : told.stream().map(Told::component).distinct().toList()) {
            if (canJudge(name, health, nowMillis)
                    && !troubledSince.containsKey(name)
                    && troubles.stream().map(Trouble::cause).noneMatch(causesOf(name)::contains)) {
                told.removeIf(one -> one.component.equals(name));
                news.add(ended(name, health, nowMillis));
            }
        }
        outbox.toldTroubles(told);
        return news;
    }

    private List<String> causesOf(String component) {
        return told.stream()
                .filter(one -> one.component.equals(component))
                .map(Told::cause)
                .toList();
    }

    /**
     * Returns whether the absence of an issue means that the component has recovered. After a start, an issue takes a
     * while to reappear, and only a running pool has all of its components.
     */
    private boolean canJudge(String name, PoolHealth health, long nowMillis) {
        Duration patience = name.equals(OUTCOMES) ? OUTCOME_PATIENCE : PATIENCE;
        return nowMillis - startMillis >= patience.toMillis()
                && (health.state() == PoolState.RUNNING
                        || health.components().stream()
                                .anyMatch(one -> one.component().equals(name)));
    }

    /** Creates the notification for a new issue. The detail comes last, because some recipients truncate the text. */
    private static Notification begun(Trouble trouble, long nowMillis) {
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("component", trouble.component());
        facts.put("status", trouble.status().name());
        facts.put("cause", trouble.cause());
        facts.put("remedy", trouble.remedy());
        if (trouble.sinceMillis() != null) {
            facts.put("since", Instant.ofEpochMilli(trouble.sinceMillis()).toString());
        }
        Kind kind = concernsPayments(trouble) ? Kind.PAYMENTS_HELD : Kind.COMPONENT_DOWN;
        return new Notification(
                kind, nowMillis, trouble.cause() + ". " + trouble.remedy() + " (" + trouble.detail() + ")", facts);
    }

    /**
     * Returns whether an issue concerns payments. The detail of a failed outcome check starts with the check's name.
     */
    private static boolean concernsPayments(Trouble trouble) {
        return trouble.component().equals(OUTCOMES)
                ? trouble.detail().startsWith("payment") || trouble.detail().startsWith("payability")
                : trouble.component().startsWith("payments");
    }

    private static Notification ended(String name, PoolHealth health, long nowMillis) {
        String detail = health.components().stream()
                .filter(component -> component.component().equals(name))
                .map(ComponentHealth::detail)
                .findFirst()
                .orElse("");
        Map<String, Object> facts = Map.of("component", name, "status", ComponentHealth.Status.UP.name());
        return new Notification(Kind.COMPONENT_UP, nowMillis, name + ": " + detail, facts);
    }
}
