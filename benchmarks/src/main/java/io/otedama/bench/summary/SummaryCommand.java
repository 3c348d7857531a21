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

/** The {@code summary} command: prints a directory of results as Markdown tables. */
@Command(name = "summary", description = "Prints the results of benchmarks/performance.sh as tables in Markdown.")
public final class SummaryCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "DIRECTORY",
            description = "Directory with the JSON files of a run, for example benchmarks/results.")
    private @Nullable Path directory;

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        Results results = new Results(Objects.requireNonNull(directory));
        results.find("withholding")
                .ifPresent(it ->
                        out.println(Tables.power(it) + "\n" + Tables.honest(it) + "\n\n" + Tables.falseAlarms(it)));
        out.print(results.origins());
        EverydayTables.loads(results).ifPresent(out::println);
        PeerTable.of(results).ifPresent(out::println);
        EverydayTables.starts(results).ifPresent(out::println);
        out.println(new Summary(results).markdown());
        results.find("bandwidth").map(Tables::bandwidth).ifPresent(out::println);
        results.find("upstream").map(Tables::upstream).ifPresent(out::println);
        results.find("drill").map(Tables::drill).ifPresent(out::println);
        GrowthTable.SIZES.of(results).ifPresent(out::println);
        GrowthTable.COMMANDS.of(results).ifPresent(out::println);
        GrowthTable.BACKUP.of(results).ifPresent(out::println);
        RegressionTable.of(results).ifPresent(out::println);
        results.find("replica-leader").ifPresent(leader -> out.print(Tables.replica(results)));
        out.flush();
        return 0;
    }
}
