package io.otedama.bench.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * A picocli mixin for a command's output: prints the result, optionally writes it to a JSON file, and reports invalid
 * options.
 */
public final class ResultOutput {
    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec mixee;

    @Option(
            names = "--json",
            paramLabel = "FILE",
            converter = ResultFile.class,
            description = "also write the result to this file, as JSON")
    private @Nullable Path json;

    private OtherProcesses others = new OtherProcesses(List.of());

    /** Starts a measurement of the given server processes, in addition to this process and all their descendants. */
    public void trackProcesses(List<Long> servers) {
        others = new OtherProcesses(servers);
    }

    /** Adds the values that are known only at the end of a run. */
    public void finish(BenchResult result) {
        others.report(result);
    }

    /** Prints the result and writes it. */
    public void accept(BenchResult result) throws IOException {
        finish(result);
        out().println(result);
        write(result);
    }

    /** Writes the result to the {@code --json} file, if one was given. */
    public void write(BenchResult result) throws IOException {
        if (json != null) {
            ResultFile.write(json, result.toJson().toPrettyString() + "\n");
        }
    }

    /** Reads the result file that an option names. */
    public JsonNode read(String option, Path file) throws IOException {
        if (!Files.isReadable(file)) {
            throw usageError(option + ": " + file + " cannot be read");
        }
        return BenchResult.JSON.readTree(file.toFile());
    }

    public boolean hasFile() {
        return json != null;
    }

    public String command() {
        return spec().name();
    }

    /** Returns the writer for human-readable output. It flushes after each {@code println} and {@code printf}. */
    public PrintWriter out() {
        return spec().commandLine().getOut();
    }

    /** Returns the exception for an invalid command line, to be thrown before anything has run. */
    public ParameterException usageError(String message) {
        return new ParameterException(spec().commandLine(), message);
    }

    /**
     * Parses or validates options, and converts a failure to a usage error.
     *
     * @param prefix the start of the error message, such as the option's name
     * @throws ParameterException if the reader throws {@code IllegalArgumentException}
     */
    public <T> T checked(String prefix, Supplier<T> reader) {
        try {
            return reader.get();
        } catch (IllegalArgumentException e) {
            throw usageError(prefix + e.getMessage());
        }
    }

    /** Returns an error handler that throws {@link #usageError}. */
    public Consumer<String> usageErrorHandler() {
        return message -> {
            throw usageError(message);
        };
    }

    /**
     * Checks that an option is within a range.
     *
     * @throws ParameterException if the value is out of range
     */
    public void require(String option, Number value, Number min, Number max) {
        checkRange(option, value, min, max, usageErrorHandler());
    }

    /**
     * Checks that an option is within a range.
     *
     * @param onError receives the error message if it is not
     */
    public static void checkRange(String option, Number value, Number min, Number max, Consumer<String> onError) {
        if (!(value.doubleValue() >= min.doubleValue() && value.doubleValue() <= max.doubleValue())) {
            onError.accept(option + ": " + value + " is outside the range " + min + " to " + max);
        }
    }

    /**
     * Checks that a setting is within a range.
     *
     * @throws IllegalArgumentException if it is not
     */
    public static void requireRange(String setting, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(setting + " is " + min + " to " + max + ", found " + value);
        }
    }

    private CommandSpec spec() {
        return Objects.requireNonNull(mixee);
    }

    /**
     * Measures the CPU that other processes used during a measurement: the host's busy time minus that of the measured
     * processes, from Linux's {@code /proc}.
     */
    private static final class OtherProcesses {
        private static final Path PROC_STAT = Path.of("/proc/stat");

        /** The index of the idle time in the first line; the I/O wait time follows it. */
        private static final int IDLE_FIELD = 4;

        /** The index of the guest times, which the earlier fields already include. */
        private static final int GUEST_FIELD = 9;

        private final ServerProcess measured;
        private final long startNs = System.nanoTime();
        private final long startOthersNs;

        /** Starts measuring now, treating this process and the given servers as the measured ones. */
        OtherProcesses(List<Long> servers) {
            long self = ProcessHandle.current().pid();
            measured = new ServerProcess(
                    Stream.concat(servers.stream(), Stream.of(self)).distinct().toList());
            startOthersNs = othersNs();
        }

        /**
         * Adds the average CPU cores used by other processes since the start. Adds nothing if {@code /proc} is
         * unavailable or a server has exited.
         */
        void report(BenchResult result) {
            long now = othersNs();
            double cores = (now - startOthersNs) / (double) (System.nanoTime() - startNs);
            if (now >= 0 && startOthersNs >= 0) {
                result.number("otherProcessesCores", Math.max(0, Math.round(cores * 100) / 100.0));
            }
        }

        private long othersNs() {
            try (Stream<String> lines = Files.lines(PROC_STAT)) {
                String[] times = lines.findFirst().orElse("").split("\\s+", -1);
                long ticks = LongStream.range(1, GUEST_FIELD)
                        .filter(i -> i != IDLE_FIELD && i != IDLE_FIELD + 1)
                        .map(i -> Long.parseLong(times[(int) i]))
                        .sum();
                return ticks * ServerProcess.NS_PER_TICK - measured.cpuNs();
            } catch (IOException | IllegalStateException e) {
                return -1;
            }
        }
    }
}
