package io.otedama.simulation;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A fault that happens after a step, written as {@code STEP:FAULT}. */
record Event(int step, String fault) {
    static List<Event> parse(String history) {
        return Stream.of(history.split(","))
                .filter(event -> event.contains(":"))
                .map(event -> event.split(":", 2))
                .map(parts -> new Event(Integer.parseInt(parts[0].strip()), parts[1].strip()))
                .toList();
    }

    static void requireOffered(List<Event> history, Set<String> faults) {
        for (Event event : history) {
            if (!faults.contains(event.fault)) {
                throw new IllegalArgumentException(
                        "this pool has no fault '" + event.fault + "'; its faults are " + faults);
            }
        }
    }

    static String format(List<Event> history) {
        return history.isEmpty()
                ? "none"
                : history.stream().map(Event::toString).collect(Collectors.joining(","));
    }

    @Override
    public String toString() {
        return step + ":" + fault;
    }
}
