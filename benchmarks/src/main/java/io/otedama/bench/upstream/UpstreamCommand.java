package io.otedama.bench.upstream;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.ExamplePool;
import io.otedama.bench.run.ResultOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code upstream} command: forwarding delay and CPU time per share, optionally beside the reference translator, and
 * failover time.
 */
@Command(
        name = "upstream",
        description =
                "Delay and CPU time of forwarding shares to an upstream pool, and the time that a failover takes.",
        footer = {
            "",
            "Stratum V1 miners send shares at the upstream's difficulty, so every share is forwarded, over one encrypted"
                    + " Stratum V2 channel. Needs Linux."
        })
public final class UpstreamCommand implements Callable<Integer> {
    private static final int MAX_SECONDS = 600;
    private static final int MAX_RATE = 100_000;
    private static final int MAX_CONNECTIONS = 1_000;

    /** A pool supports at most 32 upstreams, and one must survive. */
    private static final int MAX_KILLS = 31;

    @Mixin
    private final ResultOutput output = new ResultOutput();

    @Mixin
    private final ExamplePool.Jar pool = new ExamplePool.Jar();

    @Option(names = "--pool-flag", paramLabel = "FLAG", description = "a JVM flag for the pool; may be repeated")
    private List<String> flags = new ArrayList<>();

    @Option(
            names = "--translator",
            paramLabel = "PROGRAM",
            description = "a release build of translator_sv2, to measure under the same load")
    private @Nullable Path translator;

    @Option(names = "--connections", description = "number of miners")
    private int connections = 50;

    @Option(names = "--rate", split = ",", description = "shares per second from all miners; one measurement each")
    private List<Integer> rates = List.of(10_000, 1_000);

    @Option(
            names = "--warmup",
            description = "seconds of warm-up at the highest rate; a third of that at each lower one")
    private int warmup = 24;

    @Option(names = "--seconds", description = "seconds to measure at each rate")
    private int seconds = 8;

    @Option(names = "--kills", description = "number of upstream processes to kill; 0 skips the failover")
    private int kills = 5;

    @Override
    public Integer call() throws IOException {
        Path jar = pool.require(output);
        checkOptions();
        BenchResult result = new BenchResult("upstream")
                .parameter("connections", connections)
                .parameter("rates", rates)
                .parameter("warmup", warmup)
                .parameter("seconds", seconds)
                .parameter("kills", kills);
        try (ForwardingRun run = new ForwardingRun();
                Proxy proxy =
                        new OtedamaProxy(jar, flags, List.of(run.upstream().url()))) {
            result.number("otedama", forward(run, proxy));
        }
        if (translator != null) {
            try (ForwardingRun run = new ForwardingRun();
                    Proxy proxy = new ReferenceTranslator(translator, run.upstream())) {
                result.number("translator", forward(run, proxy));
            }
        }
        if (kills > 0) {
            try (FailoverRun run = new FailoverRun()) {
                result.number("failover", run.measure(jar, flags, kills, connections));
            }
        }
        output.accept(result);
        return 0;
    }

    private void checkOptions() {
        output.require("--connections", connections, 1, MAX_CONNECTIONS);
        rates.forEach(rate -> output.require("--rate", rate, 1, MAX_RATE));
        output.require("--warmup", warmup, 0, MAX_SECONDS);
        output.require("--seconds", seconds, 1, MAX_SECONDS);
        output.require("--kills", kills, 0, MAX_KILLS);
        if (translator != null && !(Files.isRegularFile(translator) && Files.isExecutable(translator))) {
            throw output.usageError(
                    "--translator: " + translator + " is not a program; give the path of translator_sv2");
        }
    }

    /** Measures one proxy and returns its results by rate. */
    private ObjectNode forward(ForwardingRun run, Proxy proxy) {
        run.connect(proxy, connections);
        ObjectNode byRate = BenchResult.object();
        for (int rate : rates.stream().sorted(Comparator.reverseOrder()).toList()) {
            // A different rate takes different branches, which the JIT compiler has to recompile.
            int warmupSeconds = byRate.isEmpty() ? warmup : warmup / 3;
            if (warmupSeconds > 0) {
                run.measure(proxy, rate, warmupSeconds);
            }
            byRate.set(String.valueOf(rate), run.measure(proxy, rate, seconds));
        }
        return byRate;
    }
}
