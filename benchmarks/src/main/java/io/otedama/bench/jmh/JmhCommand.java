package io.otedama.bench.jmh;

import io.otedama.internal.Columns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.Main;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.ProfilerConfig;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.Unmatched;

/**
 * JMH's own command line, with two additions: allocations and processor time are always counted, and results end in a table with ratios ({@link
 * JmhTable}); {@code --smoke} runs everything once ({@link JmhSmoke}).
 */
@Command(
        name = "jmh",
        description = "Runs JMH suites: 'jmh -l' lists them, 'jmh REGEX' runs some, 'jmh -h' shows JMH's own options.")
public final class JmhCommand implements Callable<Integer> {
    private static final String GC_PROFILER = "gc";

    @Option(
            names = "--smoke",
            description = "Runs each benchmark once, in this JVM, with its smallest parameters; measures nothing.")
    private boolean smoke;

    @Unmatched
    private final List<String> arguments = new ArrayList<>();

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() throws Exception {
        String[] forJmh = arguments.toArray(String[]::new);
        CommandLineOptions options;
        try {
            options = new CommandLineOptions(forJmh);
        } catch (CommandLineOptionException e) {
            throw new ParameterException(Objects.requireNonNull(spec).commandLine(), e.getMessage());
        }
        if (smoke) {
            JmhSmoke.run(options.getIncludes()).forEach(name -> System.out.println(name + " has run"));
        } else if (onlyTells(options)) {
            Main.main(forJmh);
        } else {
            Collection<RunResult> results = new Runner(withCosts(options)).run();
            System.out.println();
            new JmhTable(results.stream().map(JmhScore::of).toList()).lines().forEach(System.out::println);
        }
        return 0;
    }

    /** Help and lists: JMH prints them and runs nothing. */
    private static boolean onlyTells(CommandLineOptions options) {
        return options.shouldHelp()
                || options.shouldList()
                || options.shouldListWithParams()
                || options.shouldListProfilers()
                || options.shouldListResultFormats();
    }

    private static Options withCosts(CommandLineOptions options) {
        ChainedOptionsBuilder builder = new OptionsBuilder().parent(options).addProfiler(CpuTimeProfiler.class);
        boolean counted =
                options.getProfilers().stream().map(ProfilerConfig::getKlass).anyMatch(GC_PROFILER::equals);
        return counted ? builder.build() : builder.addProfiler(GCProfiler.class).build();
    }

    /**
     * Results as a table, one line each, with the ratio to every baseline of the same suite and parameters: by the clock, and by
     * processor time.
     *
     * <pre>
     *   benchmark                         score  error  unit    cpu ns/op  B/op  ratio       cpu ratio
     *   ShareCheckBenchmark.baselineJdk   401.2    1.5  ops/ms     2492.5   0.0
     *   ShareCheckBenchmark.check         389.1    2.0  ops/ms     2570.0   0.0  0.97 x jdk  0.97 x jdk
     * </pre>
     */
    record JmhTable(List<JmhScore> scores) {
        private static final List<String> HEAD =
                List.of("benchmark", "score", "error", "unit", "cpu ns/op", "B/op", "ratio", "cpu ratio");
        /** Head and one line for each score, without line ends. */
        List<String> lines() {
            List<List<String>> rows = new ArrayList<>();
            rows.add(HEAD);
            scores.forEach(score -> rows.add(row(score)));
            return Columns.align(rows, "lrrlrrll");
        }

        private List<String> row(JmhScore s) {
            String parameters = s.parameters().isEmpty()
                    ? ""
                    : new TreeMap<>(s.parameters())
                            .entrySet().stream().map(Object::toString).collect(Collectors.joining(",", "[", "]"));
            return List.of(
                    s.suite() + "." + s.method() + parameters,
                    number(s.score()),
                    Double.isNaN(s.error()) ? "" : number(s.error()),
                    s.unit(),
                    s.cpuNsPerOperation() == null ? "" : number(s.cpuNsPerOperation()),
                    s.bytesPerOperation() == null ? "" : String.format(Locale.ROOT, "%.1f", s.bytesPerOperation()),
                    ratios(s, JmhScore::timesAsFastAs),
                    ratios(s, JmhScore::timesAsCheapAs));
        }

        /** Empty for baselines, and for what has none. */
        String ratios(JmhScore score, ToDoubleBiFunction<JmhScore, JmhScore> ratio) {
            return score.isBaseline()
                    ? ""
                    : scores.stream()
                            .filter(score::isMeasuredBy)
                            .filter(b -> !Double.isNaN(ratio.applyAsDouble(score, b)))
                            .map(b -> String.format(
                                    Locale.ROOT, "%.2f x %s", ratio.applyAsDouble(score, b), b.baselineName()))
                            .collect(Collectors.joining(", "));
        }

        private static String number(double value) {
            return String.format(Locale.ROOT, value != 0 && Math.abs(value) < 10 ? "%.4f" : "%.1f", value);
        }
    }

    /**
     * Runs benchmarks once each, in this JVM, so that none rots; the numbers mean nothing. Of every parameter the first value
     * counts: suites name their smallest first.
     */
    static final class JmhSmoke {
        private static final TimeValue ITERATION = TimeValue.milliseconds(10);

        private JmhSmoke() {}

        /**
         * @param includes regular expressions as JMH takes them; none: everything
         * @return full names of what ran
         * @throws RunnerException when a benchmark throws
         */
        static Set<String> run(Collection<String> includes) throws RunnerException {
            System.setProperty("jmh.ignoreLock", "true"); // nothing is measured, so that others may measure meanwhile
            Set<String> names = new TreeSet<>();
            new Runner(options(includes))
                    .run()
                    .forEach(result -> names.add(result.getParams().getBenchmark()));
            return names;
        }

        /** Every benchmark that the expressions name. */
        static Set<BenchmarkListEntry> select(Collection<String> includes) {
            return BenchmarkList.defaultList()
                    .find(
                            OutputFormatFactory.createFormatInstance(System.out, VerboseMode.SILENT),
                            includes.isEmpty() ? List.of(".*") : List.copyOf(includes),
                            List.of());
        }

        private static Options options(Collection<String> includes) {
            ChainedOptionsBuilder options = new OptionsBuilder()
                    .forks(0)
                    .warmupIterations(0)
                    .measurementIterations(1)
                    .measurementTime(ITERATION)
                    .shouldFailOnError(true)
                    .verbosity(VerboseMode.SILENT);
            Map<String, String> smallest = new TreeMap<>(); // a value that is given twice would run twice
            for (BenchmarkListEntry benchmark : select(includes)) {
                benchmark.getParams().orElse(Map.of()).forEach((name, values) -> smallest.put(name, values[0]));
            }
            smallest.forEach(options::param);
            includes.forEach(options::include);
            return options.build();
        }
    }
}
