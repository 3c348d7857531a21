package io.otedama.bench.run;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The host on which a result was measured. Immutable.
 *
 * @param cores available to this process
 * @param cpuModel as reported by the kernel, or {@code unknown}
 * @param memoryBytes total memory of the host, 0 if unknown
 * @param os name and version of the operating system
 * @param jdk vendor and version of the Java runtime
 */
public record Machine(int cores, String cpuModel, long memoryBytes, String os, String jdk) {
    private static final long KIB = 1024;

    /** The number of files that a process needs besides its connections. */
    private static final int OTHER_FILES = 200;

    /** Describes the host that this process runs on. */
    public static Machine ofThisProcess() {
        return new Machine(
                Runtime.getRuntime().availableProcessors(),
                field(Path.of("/proc/cpuinfo"), "model name", "unknown"),
                parseKibToBytes(field(Path.of("/proc/meminfo"), "MemTotal", "0 kB")),
                System.getProperty("os.name") + " " + System.getProperty("os.version"),
                System.getProperty("java.vm.vendor") + " " + System.getProperty("java.runtime.version"));
    }

    /** Returns the current resident memory of this process in bytes, or 0 if the kernel does not report it. */
    public static long residentBytes() {
        return residentBytes(ProcessHandle.current().pid());
    }

    static long residentBytes(long pid) {
        return parseKibToBytes(field(Path.of("/proc/" + pid + "/status"), "VmRSS", "0 kB"));
    }

    static long peakResidentBytes(long pid) {
        return parseKibToBytes(field(Path.of("/proc/" + pid + "/status"), "VmHWM", "0 kB"));
    }

    /** Returns a one-line description. */
    @Override
    public String toString() {
        return cores + " cores of " + cpuModel + ", " + (memoryBytes >> 30) + " GiB, " + os + ", " + jdk;
    }

    /** Returns the first value of {@code name} in a file of {@code name: value} lines. */
    static String field(Path file, String name, String defaultValue) {
        try (Stream<String> lines = Files.lines(file)) {
            return lines.filter(line -> line.startsWith(name))
                    .map(line -> line.substring(line.indexOf(':') + 1).strip())
                    .findFirst()
                    .orElse(defaultValue);
        } catch (IOException e) {
            return defaultValue; // Not Linux.
        }
    }

    private static long parseKibToBytes(String text) {
        return Long.parseLong(text.replaceAll("\\D", "")) * KIB;
    }

    /**
     * Returns the live heap of this process. Collects garbage until the heap stops shrinking, because components that
     * are shutting down release their memory gradually.
     */
    public static long liveHeapBytes() {
        long before;
        long now = Long.MAX_VALUE;
        do {
            before = now;
            System.gc();
            now = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
        } while (now < before - before / 1_000);
        return now;
    }

    /**
     * Checks that the connections fit within the system's limit of open files.
     *
     * @param option the option that requested them
     * @param onError receives the error message if they do not fit
     */
    public static void checkOpenFiles(String option, int connections, Consumer<String> onError) {
        long limit = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getMaxFileDescriptorCount()
                : Long.MAX_VALUE;
        if (connections > limit - OTHER_FILES) {
            onError.accept(option + ": " + connections + " connections exceed the limit of " + limit
                    + " open files (ulimit -n); use several processes");
        }
    }
}
