package io.otedama.simulator;

import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * Measures a whole simulation of a 50 PH/s pool under three schemes, on two threads in a heap of 256 MB. There is no warm-up,
 * because a command has none either.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.SECONDS)
@Fork(value = 1, jvmArgsAppend = "-Xmx256m")
@Warmup(iterations = 0)
@Measurement(iterations = 1)
public class PayoutSimulationBenchmark {
    @Param({"20", "1000"})
    private int years;

    @Benchmark
    public SimulationReport threeSchemes() {
        return pool().payout("pplns:fee=2%")
                .payout("tides:fee=2%")
                .payout("fpps:fee=2%,reserve=5000000000")
                .run();
    }

    /** Measures the cost of merely generating and journaling the shares, under one scheme that ignores them. */
    @Benchmark
    public SimulationReport baselineSolo() {
        return pool().payout("solo").run();
    }

    private PayoutSimulation pool() {
        return new PayoutSimulation()
                .hashrate(50e15)
                .difficulty(150e12)
                .runs(years)
                .strategies(false)
                .threads(2);
    }
}
