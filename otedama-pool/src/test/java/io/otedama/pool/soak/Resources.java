package io.otedama.pool.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The file descriptors, heap and threads that this process holds at one moment.
 *
 * @param files the number of open file descriptors, or -1 if the system does not report it
 * @param heapBytes the heap in use after a garbage collection
 */
record Resources(long files, long heapBytes, Set<String> threads) {
    /** The heap that class loading, caches and the test's own records may retain. */
    private static final long HEAP_SLACK_BYTES = 24L << 20;

    /** Jars and other files that the JVM itself opens once and keeps. */
    private static final long FILE_SLACK = 4;

    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    static Resources now() {
        System.gc();
        long files = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getOpenFileDescriptorCount()
                : -1;
        long heap = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        return new Resources(files, heap, poolThreads());
    }

    private static Set<String> poolThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("otedama-") || name.startsWith("stratum-") || name.startsWith("soak-"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Fails unless all resources return to their levels in {@code before} within the timeout. */
    static void awaitReturnTo(Resources before) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
            Resources now = now();
            // A thread may have been terminating when the baseline was taken.
            assertThat(now.threads).as("threads").isSubsetOf(before.threads);
            assertThat(now.files).as("file descriptors").isLessThanOrEqualTo(before.files + FILE_SLACK);
            assertThat(now.heapBytes).as("heap").isLessThanOrEqualTo(before.heapBytes + HEAP_SLACK_BYTES);
        });
    }

    @Override
    public String toString() {
        return files + " file descriptors, " + (heapBytes >> 10) + " KiB heap, threads " + threads;
    }
}
