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

    /** What begins now is measured at these processes, beside this one and all that they start. */
    public void measures(List<Long> servers) {
        others = new OtherProcesses(servers);
    }

    /** Adds what is known at the end only. */
    public void finish(BenchResult result) {
        others.report(result);
    }

    /** Prints the result and writes it. */
    public void accept(BenchResult result) throws IOException {
        finish(result);
        out().println(result);
        write(result);
    }

    /** Writes the result to the file, if one is named. */
    public void write(BenchResult result) throws IOException {
        if (json != null) {
            ResultFile.write(json, result.toJson().toPrettyString() + "\n");
        }
    }

    /** A result that an option names. */
    public JsonNode read(String option, Path file) throws IOException {
        if (!Files.isReadable(file)) {
            throw wrong(option + ": " + file + " cannot be read");
        }
        return BenchResult.JSON.readTree(file.toFile());
    }

    public boolean hasFile() {
        return json != null;
    }

    public String command() {
        return spec().name();
    }

    /** For people. Flushes at the end of each {@code println} and {@code printf}. */
    public PrintWriter out() {
        return spec().commandLine().getOut();
    }

    /** To be thrown: the command line is wrong, and nothing has run. */
    public ParameterException wrong(String message) {
        return new ParameterException(spec().commandLine(), message);
    }

    /**
     * What options come to.
     *
     * @param prefix of the message, such as the option's name
     * @throws ParameterException when the reader finds an argument illegal
     */
    public <T> T checked(String prefix, Supplier<T> reader) {
        try {
            return reader.get();
        } catch (IllegalArgumentException e) {
            throw wrong(prefix + e.getMessage());
        }
    }

    /** Throws {@link #wrong}. */
    public Consumer<String> refusal() {
        return message -> {
            throw wrong(message);
        };
    }

    /**
     * @throws ParameterException when the value is out of range
     */
    public void require(String option, Number value, Number least, Number most) {
        checkRange(option, value, least, most, refusal());
    }

    /**
     * @param wrong hears of a value that is out of range
     */
    public static void checkRange(String option, Number value, Number least, Number most, Consumer<String> wrong) {
        if (!(value.doubleValue() >= least.doubleValue() && value.doubleValue() <= most.doubleValue())) {
            wrong.accept(option + ": " + value + " is outside the range " + least + " to " + most);
        }
    }

    /** @throws IllegalArgumentException when a setting is out of range */
    public static void requireRange(String setting, int value, int least, int most) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(setting + " is " + least + " to " + most + ", found " + value);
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
        private static final Path MACHINE = Path.of("/proc/stat");

        /** Of the first line: time idle, and idle while a disk works. */
        private static final int IDLE = 4;

        /** What follows is in the times before as well. */
        private static final int GUEST = 9;

        private final ServerProcess measured;
        private final long startNs = System.nanoTime();
        private final long startOthersNs;

        /** Begins now, with this process and those. */
        OtherProcesses(List<Long> servers) {
            long self = ProcessHandle.current().pid();
            measured = new ServerProcess(
                    Stream.concat(servers.stream(), Stream.of(self)).distinct().toList());
            startOthersNs = othersNs();
        }

        /** On average since the beginning; nothing where nobody tells, or a server is gone. */
        void report(BenchResult result) {
            long now = othersNs();
            double cores = (now - startOthersNs) / (double) (System.nanoTime() - startNs);
            if (now >= 0 && startOthersNs >= 0) {
                result.number("otherProcessesCores", Math.max(0, Math.round(cores * 100) / 100.0));
            }
        }

        private long othersNs() {
            try (Stream<String> lines = Files.lines(MACHINE)) {
                String[] times = lines.findFirst().orElse("").split("\\s+", -1);
                long ticks = LongStream.range(1, GUEST)
                        .filter(i -> i != IDLE && i != IDLE + 1)
                        .map(i -> Long.parseLong(times[(int) i]))
                        .sum();
                return ticks * ServerProcess.NS_PER_TICK - measured.cpuNs();
            } catch (IOException | IllegalStateException e) {
                return -1;
            }
        }
    }
}
