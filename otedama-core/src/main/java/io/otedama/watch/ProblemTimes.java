package io.otedama.watch;

import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tracks when each health problem began, per component and cause. Thread-safe. */
public final class ProblemTimes {
    private Map<String, Long> since = Map.of();

    /**
     * Returns the components with {@link ComponentHealth#SINCE} added to those that are not up. Resolved problems are
     * forgotten.
     */
    public synchronized List<ComponentHealth> stamp(List<ComponentHealth> components, long nowMillis) {
        Map<String, Long> lasting = new HashMap<>();
        List<ComponentHealth> stamped = stamp("", components, nowMillis, lasting);
        since = lasting;
        return stamped;
    }

    private List<ComponentHealth> stamp(
            String above, List<ComponentHealth> components, long nowMillis, Map<String, Long> lasting) {
        return components.stream()
                .map(health -> {
                    String name = above + "/" + health.component();
                    ComponentHealth whole = health.parts().isEmpty()
                            ? health
                            : health.withParts(stamp(name, health.parts(), nowMillis, lasting));
                    if (health.status() == Status.UP) {
                        return whole;
                    }
                    long began = lasting.computeIfAbsent(
                            name + ": " + health.cause(), trouble -> since.getOrDefault(trouble, nowMillis));
                    return whole.with(ComponentHealth.SINCE, began);
                })
                .toList();
    }
}
