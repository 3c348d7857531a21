package io.otedama.pool.launch;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The JVM options that keep a pool's resident memory small, and the rule for when the runnable jar adds them. */
final class JvmOptions {
    /**
     * By default the JVM sizes its heap by the host's memory and cycles through most of it between two collections. These
     * options size it by what the pool retains. They set no limit and select no collector. The service unit and the
     * container image have the same ones, and {@code docs/operating.md} explains each.
     */
    static final List<String> HEAP = List.of(
            "-XX:InitialHeapSize=40m",
            "-XX:G1HeapRegionSize=1m",
            "-XX:MinHeapFreeRatio=20",
            "-XX:MaxHeapFreeRatio=25",
            "-XX:G1MixedGCCountTarget=2",
            "-XX:+UnlockExperimentalVMOptions",
            "-XX:G1MaxNewSizePercent=12",
            "-XX:G1ExpandByPercentOfAvailable=0");

    /** Returns the JIT compiler's scratch memory to the system. Early updates of Java 17 do not know the option. */
    private static final List<String> NATIVE_HEAP =
            List.of("-XX:+IgnoreUnrecognizedVMOptions", "-XX:TrimNativeHeapInterval=5000");

    /** With a lower limit, the sizes above would leave too little for long-lived objects. */
    private static final long MIN_HEAP_LIMIT_BYTES = 100L << 20;

    private JvmOptions() {}

    /**
     * Adds the pool's options to {@code java [-XmxSIZE] -jar FILE run ...}. Any other JVM option means that the operator
     * configures the JVM, and may already have had an effect that must not be repeated, such as opening a port.
     *
     * @param command the command line of this process, starting with the program
     * @param heapLimitBytes the maximum heap size of this JVM
     * @return the new command line, or empty if this JVM is to be kept
     */
    static Optional<List<String>> addTo(List<String> command, Map<String, String> environment, long heapLimitBytes) {
        int jar = command.indexOf("-jar");
        boolean runsPool =
                jar > 0 && command.size() > jar + 2 && command.get(jar + 2).equals("run");
        if (!runsPool || heapLimitBytes < MIN_HEAP_LIMIT_BYTES || hasOptions(environment)) {
            return Optional.empty();
        }
        if (!command.subList(1, jar).stream().allMatch(option -> option.startsWith("-Xmx"))) {
            return Optional.empty();
        }
        List<String> extended = new ArrayList<>(command);
        extended.addAll(jar, NATIVE_HEAP);
        extended.addAll(jar, HEAP);
        return Optional.of(extended);
    }

    private static boolean hasOptions(Map<String, String> environment) {
        return Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
                .anyMatch(name -> !environment.getOrDefault(name, "").isBlank());
    }
}
