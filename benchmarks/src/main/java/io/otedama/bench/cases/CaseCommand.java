package io.otedama.bench.cases;

import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.ResultOutput;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;

/** Base class of the whole-pool measurements, each of which takes its settings from its command's options. */
abstract class CaseCommand implements Callable<Integer> {
    @Mixin
    final ResultOutput output = new ResultOutput();

    /**
     * Runs the measurement.
     *
     * @throws picocli.CommandLine.ParameterException if an option is out of range, before anything has run
     */
    abstract BenchResult run() throws Exception;

    @Override
    public final Integer call() throws Exception {
        output.accept(run());
        return 0;
    }
}
