package io.otedama.gateway.notify;

import io.otedama.PoolHealth;
import io.otedama.Trouble;
import io.otedama.gateway.notify.News.Kind;
import io.otedama.spi.ComponentHealth;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Tells each trouble that lasts once, and its component's recovery. One thread. */
final class TroubleNews {
    /** Trouble that ends sooner is none. */
    static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Map<String, Long> troubledSince = new HashMap<>();

    /** By component, until it is well: causes that take turns are not told again. */
    private final Map<String, Set<String>> toldCauses = new TreeMap<>();

    List<News> look(PoolHealth health, long nowMillis) {
        List<News> news = new ArrayList<>();
        List<Trouble> troubles = health.troubles();
        troubledSince
                .keySet()
                .retainAll(troubles.stream().map(Trouble::component).toList());
        for (Trouble trouble : troubles) {
            long since = troubledSince.computeIfAbsent(trouble.component(), first -> nowMillis);
            if (nowMillis - since >= PATIENCE.toMillis()
                    && toldCauses
                            .computeIfAbsent(trouble.component(), first -> new TreeSet<>())
                            .add(trouble.cause())) {
                news.add(begun(trouble, nowMillis));
            }
        }
        for (String name : List.copyOf(toldCauses.keySet())) {
            Set<String> causes = toldCauses.getOrDefault(name, Set.of());
            if (!troubledSince.containsKey(name) && troubles.stream().noneMatch(one -> causes.contains(one.cause()))) {
                toldCauses.remove(name);
                news.add(ended(name, health, nowMillis));
            }
        }
        return news;
    }

    /** The detail comes last: some receivers take only the begin of a text. */
    private static News begun(Trouble trouble, long nowMillis) {
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("component", trouble.component());
        facts.put("status", trouble.status().name());
        facts.put("cause", trouble.cause());
        facts.put("remedy", trouble.remedy());
        if (trouble.sinceMillis() != null) {
            facts.put("since", Instant.ofEpochMilli(trouble.sinceMillis()).toString());
        }
        Kind kind = trouble.component().startsWith("payments") ? Kind.PAYMENTS_HELD : Kind.COMPONENT_DOWN;
        return new News(
                kind, nowMillis, trouble.cause() + ". " + trouble.remedy() + " (" + trouble.detail() + ")", facts);
    }

    private static News ended(String name, PoolHealth health, long nowMillis) {
        String detail = health.components().stream()
                .filter(component -> component.component().equals(name))
                .map(ComponentHealth::detail)
                .findFirst()
                .orElse("");
        Map<String, Object> facts = Map.of("component", name, "status", ComponentHealth.Status.UP.name());
        return new News(Kind.COMPONENT_UP, nowMillis, name + ": " + detail, facts);
    }
}
