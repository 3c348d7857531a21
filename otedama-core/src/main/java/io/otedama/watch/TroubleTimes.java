package io.otedama.watch;

import io.otedama.spi.ComponentHealth;
import io.otedama.spi.ComponentHealth.Status;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Remembers since when components have not been up, each for its cause. Any thread. */
public final class TroubleTimes {
    private Map<String, Long> since = Map.of();

    /** The same components, with {@link ComponentHealth#SINCE} where they are not up. What is not among them is forgotten. */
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
