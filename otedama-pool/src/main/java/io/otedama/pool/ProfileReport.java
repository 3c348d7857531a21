package io.otedama.pool;

import io.otedama.pool.console.TextTable;
import java.io.IOException;
import java.lang.constant.ClassDesc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordedFrame;
import jdk.jfr.consumer.RecordedMethod;
import jdk.jfr.consumer.RecordedThread;
import jdk.jfr.consumer.RecordingFile;
import org.jspecify.annotations.Nullable;

/**
 * Summarises a flight recording as text tables: CPU time by method and thread, allocation by class, and the durations
 * of pipeline stages and garbage collection pauses.
 */
final class ProfileReport {
    private static final int ROWS = 12;
    private static final String SAMPLE = "jdk.ExecutionSample";
    private static final String ALLOCATION = "jdk.ObjectAllocationSample";
    private static final String PAUSE = "jdk.GCPhasePause";
    private static final String POOL_EVENT_PREFIX = "io.otedama.";

    private final Map<String, Long> methods = new HashMap<>();
    private final Map<String, Long> threads = new HashMap<>();
    private final Map<String, Long> allocations = new HashMap<>();
    private final Map<String, List<Duration>> durations = new TreeMap<>();

    ProfileReport(Path recording) throws IOException {
        try (RecordingFile file = new RecordingFile(recording)) {
            while (file.hasMoreEvents()) {
                add(file.readEvent());
            }
        }
    }

    private void add(RecordedEvent event) {
        String type = event.getEventType().getName();
        if (type.equals(SAMPLE)) {
            methods.merge(topFrame(event), 1L, Long::sum);
            RecordedThread thread = event.getThread("sampledThread");
            threads.merge(thread == null ? "?" : String.valueOf(thread.getJavaName()), 1L, Long::sum);
        } else if (type.equals(ALLOCATION)) {
            String allocated = event.getClass("objectClass").getName();
            allocations.merge(readableClassName(allocated), event.getLong("weight"), Long::sum);
        } else if (type.equals(PAUSE)) {
            durations
                    .computeIfAbsent("pause of the collector", t -> new ArrayList<>())
                    .add(event.getDuration());
        } else if (type.startsWith(POOL_EVENT_PREFIX)) {
            durations
                    .computeIfAbsent(stepName(event, type), t -> new ArrayList<>())
                    .add(event.getDuration());
        }
    }

    /** Converts an array descriptor to source form, such as {@code [B} to {@code byte[]}. */
    private static String readableClassName(String className) {
        return className.startsWith("[")
                ? ClassDesc.ofDescriptor(className.replace('.', '/')).displayName()
                : className;
    }

    private static String stepName(RecordedEvent event, String type) {
        String stage = event.hasField("stage") ? event.getString("stage") : null;
        return type.substring(POOL_EVENT_PREFIX.length()) + (stage == null ? "" : " " + stage);
    }

    private static String topFrame(RecordedEvent event) {
        if (event.getStackTrace() == null || event.getStackTrace().getFrames().isEmpty()) {
            return "?";
        }
        RecordedFrame frame = event.getStackTrace().getFrames().get(0);
        @Nullable RecordedMethod method = frame.getMethod();
        return method == null ? "?" : method.getType().getName() + "." + method.getName();
    }

    /** Returns the report's tables, separated by blank lines. Tables without rows are omitted. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        addSection(lines, percentageTable("time, by method", methods));
        addSection(lines, percentageTable("time, by thread", threads));
        addSection(lines, percentageTable("memory, by class", allocations));
        addSection(lines, durationTable());
        return lines;
    }

    private static void addSection(List<String> lines, List<String> table) {
        if (table.size() > 1) {
            if (!lines.isEmpty()) {
                lines.add("");
            }
            lines.addAll(table);
        }
    }

    private static List<String> percentageTable(String heading, Map<String, Long> parts) {
        long total = parts.values().stream().mapToLong(Long::longValue).sum();
        TextTable table = new TextTable(">share", heading);
        parts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .limit(ROWS)
                .forEach(part -> table.row(
                        String.format(Locale.ROOT, "%.1f %%", 100.0 * part.getValue() / Math.max(total, 1)),
                        part.getKey()));
        return table.lines();
    }

    private List<String> durationTable() {
        TextTable table = new TextTable("step", ">times", ">median us", ">p99 us", ">longest us");
        durations.forEach((step, samples) -> {
            Collections.sort(samples);
            table.row(
                    step,
                    samples.size(),
                    percentileMicros(samples, 50),
                    percentileMicros(samples, 99),
                    percentileMicros(samples, 100));
        });
        return table.lines();
    }

    private static String percentileMicros(List<Duration> sorted, int percent) {
        int index = (int) Math.min(sorted.size() - 1L, (long) sorted.size() * percent / 100);
        return String.format(Locale.ROOT, "%.1f", sorted.get(index).toNanos() / 1_000.0);
    }
}
