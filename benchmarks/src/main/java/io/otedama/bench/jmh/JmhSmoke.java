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
