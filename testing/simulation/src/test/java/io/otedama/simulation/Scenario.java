package io.otedama.simulation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everything that determines a simulation.
 *
 * @param choices decisions that override the seed's
 * @param history replaces the faults that the seed would draw
 */
record Scenario(long seed, Map<String, String> choices, Optional<List<Event>> history) {
    /** @param choices written as {@code NAME=VALUE,…} */
    static Scenario of(long seed, String choices) {
        Map<String, String> fixed = new TreeMap<>();
        Stream.of(choices.split(","))
                .filter(choice -> !choice.isBlank())
                .map(choice -> choice.split("=", 2))
                .forEach(parts -> fixed.put(parts[0].strip(), parts[1].strip()));
        return new Scenario(seed, fixed, Optional.empty());
    }

    Scenario withHistory(List<Event> events) {
        return new Scenario(seed, choices, Optional.of(events));
    }

    /** Returns the system properties with which {@link FreshSeedsCheck} repeats this scenario. */
    @Override
    public String toString() {
        String fixed = choices.entrySet().stream()
                .map(choice -> choice.getKey() + "=" + choice.getValue())
                .collect(Collectors.joining(","));
        return "-Dsimulation.seed=" + seed
                + (fixed.isEmpty() ? "" : " -Dsimulation.choices=" + fixed)
                + history.map(events -> " -Dsimulation.history=" + Event.format(events))
                        .orElse("");
    }
}
