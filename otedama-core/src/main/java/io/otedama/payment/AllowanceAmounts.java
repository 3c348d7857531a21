package io.otedama.payment;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Base units by output script, and by the maturing reward that they belong to. Not thread-safe. */
final class AllowanceAmounts {
    /** Stands in for a reward's id where an amount waits for none. */
    static final String MATURE = "";

    private final Map<String, Map<String, Long>> byScript = new TreeMap<>();

    void add(String script, String reward, long amount) {
        if (amount != 0) {
            byScript.computeIfAbsent(script, unused -> new TreeMap<>()).merge(reward, amount, Math::addExact);
        }
    }

    long get(String script, String reward) {
        return byScript.getOrDefault(script, Map.of()).getOrDefault(reward, 0L);
    }

    /** Returns a copy of a script's amounts, by reward. */
    Map<String, Long> at(String script) {
        return new TreeMap<>(byScript.getOrDefault(script, Map.of()));
    }

    Set<String> scripts() {
        return byScript.keySet();
    }

    long total(String script) {
        return at(script).values().stream().reduce(0L, Math::addExact);
    }

    long total() {
        return scripts().stream().map(this::total).reduce(0L, Math::addExact);
    }
}
