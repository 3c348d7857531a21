package io.otedama.gateway.ws;

import io.otedama.security.Source;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Chooses the topics to update in a tick when visitors have subscribed to too many. Every visitor gets one before any gets a
 * second, and a visitor's own topics take turns. Not thread-safe.
 */
final class UpdateTurns<T> {
    private final int maxPerTick;
    private Map<T, Long> lastTicks = new HashMap<>();
    private long tick;

    /** @param rank the topic's place among those of its visitor */
    private record Turn<T>(T topic, int rank) {}

    UpdateTurns(int maxPerTick) {
        this.maxPerTick = maxPerTick;
    }

    Set<T> next(Map<Source, Set<T>> topicsByVisitor) {
        tick++;
        Map<T, Long> current = new HashMap<>();
        Comparator<T> oldestFirst = Comparator.comparingLong(topic -> lastTicks.getOrDefault(topic, 0L));
        List<Turn<T>> turns = new ArrayList<>();
        for (Set<T> topics : topicsByVisitor.values()) {
            int rank = 0;
            for (T topic : topics.stream().sorted(oldestFirst).toList()) {
                turns.add(new Turn<>(topic, rank++));
                current.put(topic, lastTicks.getOrDefault(topic, 0L));
            }
        }
        turns.sort(Comparator.<Turn<T>>comparingInt(Turn::rank).thenComparing(Turn::topic, oldestFirst));
        Set<T> chosen = new HashSet<>();
        for (int i = 0; i < turns.size() && chosen.size() < maxPerTick; i++) {
            chosen.add(turns.get(i).topic());
        }
        chosen.forEach(topic -> current.put(topic, tick));
        lastTicks = current;
        return chosen;
    }
}
