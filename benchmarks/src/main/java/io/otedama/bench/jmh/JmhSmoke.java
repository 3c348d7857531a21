package io.otedama.bench.jmh;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * A smoke test that runs every benchmark once in this JVM, to prove that it still works; the scores are meaningless. It
 * uses only the first value of each parameter, which by convention is the smallest.
 */
final class JmhSmoke {
    private static final TimeValue ITERATION = TimeValue.milliseconds(10);

    private JmhSmoke() {}

    /**
     * Runs the selected benchmarks once.
     *
     * @param includes JMH regular expressions; empty for all benchmarks
     * @return the full names of the benchmarks that ran
     * @throws RunnerException if a benchmark throws
     */
    static Set<String> run(Collection<String> includes) throws RunnerException {
        // Nothing is measured, so other JMH runs may proceed concurrently.
        System.setProperty("jmh.ignoreLock", "true");
        Set<String> names = new TreeSet<>();
        new Runner(options(includes))
                .run()
                .forEach(result -> names.add(result.getParams().getBenchmark()));
        return names;
    }

    /** Returns every benchmark that the expressions match. */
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
        // A map, because a parameter value that is given twice would run twice.
        Map<String, String> smallest = new TreeMap<>();
        for (BenchmarkListEntry benchmark : select(includes)) {
            benchmark.getParams().orElse(Map.of()).forEach((name, values) -> smallest.put(name, values[0]));
        }
        smallest.forEach(options::param);
        includes.forEach(options::include);
        return options.build();
    }
}
