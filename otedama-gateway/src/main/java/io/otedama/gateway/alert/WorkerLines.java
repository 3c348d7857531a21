package io.otedama.gateway.alert;

import io.otedama.gateway.alert.WorkerChange.Transition;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The content of a message about workers: the latest change of each. Immutable. */
final class WorkerLines {
    private static final String SEPARATOR = "\t";

    /** Most urgent last, because a long message keeps its end. */
    private final List<Line> lines;

    private final Map<Transition, Long> counts = new EnumMap<>(Transition.class);

    private record Line(Transition type, String text) {}

    WorkerLines(AlertQueue.Message message) {
        Map<String, Line> byWorker = new LinkedHashMap<>();
        for (String stored : message.lines()) {
            String[] fields = stored.split(SEPARATOR, 3);
            if (fields.length == 3) {
                byWorker.put(fields[2], new Line(Transition.valueOf(fields[0]), fields[1]));
            } else { // An older version has stored only the text, and only of offline workers.
                byWorker.put(SEPARATOR + byWorker.size(), new Line(Transition.OFFLINE, stored));
            }
        }
        lines = byWorker.values().stream()
                .sorted(Comparator.comparing(Line::type).reversed())
                .toList();
        lines.forEach(line -> counts.merge(line.type, 1L, Long::sum));
        // The changes that did not fit into the queue are taken to be like the oldest one that did.
        byWorker.values().stream()
                .findFirst()
                .ifPresent(oldest -> counts.merge(
                        oldest.type, message.count() - message.lines().size(), Long::sum));
    }

    /** Returns a change as the queue stores it. */
    static String stored(WorkerChange change) {
        return String.join(SEPARATOR, change.type().name(), AlertTexts.worker(change), change.worker());
    }

    String title() {
        return counts.entrySet().stream()
                .map(entry -> (count() == 1 ? "" : entry.getValue() + " ")
                        + (entry.getValue() == 1 ? "worker " : "workers ")
                        + entry.getKey().words())
                .collect(Collectors.joining(", "));
    }

    long count() {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    List<String> texts() {
        return lines.stream().map(Line::text).toList();
    }
}
