package io.otedama.bench.summary;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Prints what a directory of results says. */
@Command(name = "summary", description = "Prints the results of benchmarks/performance.sh as tables in Markdown.")
public final class SummaryCommand implements Callable<Integer> {
    @Parameters(paramLabel = "DIRECTORY", description = "With the JSON files of a run, for example benchmarks/results.")
    private @Nullable Path directory;

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        Results results = new Results(Objects.requireNonNull(directory));
        if (results.has("withholding")) {
            WithholdingTable detection = new WithholdingTable(results);
            out.println(detection.power());
            out.println(detection.honest());
            out.println();
            out.println(detection.falseAlarms());
        }
        out.print(results.origins());
        Summary summary = new Summary(results);
        out.println(summary.markdown());
        if (results.has("bandwidth")) {
            out.print(summary.bandwidth());
        }
        if (results.has("drill")) {
            out.println();
            out.print(summary.drill());
        }
        if (results.has("replica-leader")) {
            out.println();
            out.print(summary.replica());
        }
        out.flush();
        return 0;
    }
}
