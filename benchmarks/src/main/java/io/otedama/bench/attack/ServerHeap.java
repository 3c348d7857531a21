package io.otedama.bench.attack;

import io.otedama.bench.run.Programs;
import io.otedama.bench.run.ServerProcess;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a pool keeps alive: its heap after a collection, by the JDK's {@code jcmd}, and its resident memory. Each look costs
 * the pool a full collection, so it looks between measurements.
 */
record ServerHeap(List<Long> pids) {
    /** Not known: the pool is no Java process of this user, or its process was not named. */
    static final long UNKNOWN = -1;

    private static final Pattern TOTAL = Pattern.compile("(?m)^Total\\s+\\d+\\s+(\\d+)\\s*$");

    /** Bytes of all objects that can be reached. */
    long liveBytes() {
        long sum = 0;
        for (long pid : pids) {
            long one = pid == ProcessHandle.current().pid() ? ownBytes() : histogramBytes(pid);
            if (one == UNKNOWN) {
                return UNKNOWN;
            }
            sum += one;
        }
        return pids.isEmpty() ? UNKNOWN : sum;
    }

    /** Bytes of memory that the processes have. */
    long residentBytes() {
        return pids.isEmpty() || !pids.stream().allMatch(ServerProcess::exists)
                ? UNKNOWN
                : new ServerProcess(pids).residentBytes();
    }

    private static long ownBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    private static long histogramBytes(long pid) {
        try {
            return totalBytes(
                    Programs.output(List.of(Programs.ofJdk("jcmd"), Long.toString(pid), "GC.class_histogram")));
        } catch (IOException e) {
            return UNKNOWN; // no Java process, or a runtime without the JDK's tools
        }
    }

    /** The last line of a histogram. */
    static long totalBytes(String histogram) {
        Matcher total = TOTAL.matcher(histogram);
        return total.find() ? Long.parseLong(total.group(1)) : UNKNOWN;
    }
}
