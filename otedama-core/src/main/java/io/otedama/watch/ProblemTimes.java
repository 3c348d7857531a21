package io.otedama.watch;

import io.otedama.health.HealthCode;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tracks when each health problem began, per component and issue. Thread-safe. */
public final class ProblemTimes {
    private Map<String, Long> startTimes = Map.of();

    /**
     * Returns the components with {@link ComponentHealth#SINCE} added to those that are not up. Resolved problems are
     * forgotten.
     */
    public synchronized List<ComponentHealth> stamp(List<ComponentHealth> components, long nowMillis) {
        Map<String, Long> ongoing = new HashMap<>();
        List<ComponentHealth> stamped = stamp("", components, nowMillis, ongoing);
        startTimes = ongoing;
        return stamped;
    }

    private List<ComponentHealth> stamp(
            String parentPath, List<ComponentHealth> components, long nowMillis, Map<String, Long> ongoing) {
        return components.stream()
                .map(health -> {
                    String name = parentPath + "/" + health.component();
                    ComponentHealth withStampedParts = health.parts().isEmpty()
                            ? health
                            : health.withParts(stamp(name, health.parts(), nowMillis, ongoing));
                    if (health.status() == Status.UP) {
                        return withStampedParts;
                    }
                    long startMillis = ongoing.computeIfAbsent(
                            name + ": " + HealthCode.identity(health.code(), health.cause()),
                            problem -> startTimes.getOrDefault(problem, nowMillis));
                    return withStampedParts.with(ComponentHealth.SINCE, startMillis);
                })
                .toList();
    }
}
