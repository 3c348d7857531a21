package io.otedama.bench;

import io.otedama.bench.attack.AttackCommand;
import io.otedama.bench.bare.BareCommand;
import io.otedama.bench.cases.AllocationCase;
import io.otedama.bench.cases.BandwidthCase;
import io.otedama.bench.cases.BlockCase;
import io.otedama.bench.cases.ColdStartCase;
import io.otedama.bench.cases.LoginsCase;
import io.otedama.bench.cases.NamesCase;
import io.otedama.bench.cases.RegionExportCase;
import io.otedama.bench.cases.RegionIntakeCase;
import io.otedama.bench.cases.RelayCase;
import io.otedama.bench.cases.RestartCase;
import io.otedama.bench.cases.SessionsCase;
import io.otedama.bench.cases.SplitCase;
import io.otedama.bench.cases.WithholdingCase;
import io.otedama.bench.curve.CurveCommand;
import io.otedama.bench.jmh.JmhCommand;
import io.otedama.bench.load.LoadCommand;
import io.otedama.bench.load.TipCommand;
import io.otedama.bench.node.MockNodeCommand;
import io.otedama.bench.run.ResultFile;
import io.otedama.bench.summary.SummaryCommand;
import io.otedama.bench.upstream.UpstreamCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import org.openjdk.jmh.runner.RunnerException;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command line of the benchmarks. */
@Command(
        name = "otedama-bench",
        mixinStandardHelpOptions = true,
        description = "Measures Otedama and other Stratum servers.",
        subcommands = {
            JmhCommand.class,
            LoadCommand.class,
            TipCommand.class,
            CurveCommand.class,
            MockNodeCommand.class,
            BareCommand.class,
            BlockCase.class,
            RelayCase.class,
            SplitCase.class,
            SessionsCase.class,
            NamesCase.class,
            LoginsCase.class,
            RestartCase.class,
            ColdStartCase.class,
            AllocationCase.class,
            BandwidthCase.class,
            RegionIntakeCase.class,
            RegionExportCase.class,
            UpstreamCommand.class,
            AttackCommand.class,
            WithholdingCase.class,
            SummaryCommand.class
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:the measurement completed",
            "1:the measurement failed",
            "2:invalid command line; nothing was run"
        })
public final class BenchMain {
    private BenchMain() {}

    public static void main(String[] args) {
        // The runnable pool disables it too.
        System.getProperties().putIfAbsent("io.netty.leakDetection.level", "disabled");
        System.exit(execute(args));
    }

    /** Runs one command to completion and returns its exit code. */
    public static int execute(String... args) {
        CommandLine line = new CommandLine(new BenchMain());
        line.getSubcommands().values().stream()
                // The jmh command shows JMH's own help.
                .filter(command -> !(command.getCommand() instanceof JmhCommand))
                .forEach(command -> command.getCommandSpec()
                        .mixinStandardHelpOptions(true)
                        .usageMessage()
                        .showDefaultValues(true)
                        .sortOptions(false));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.registerConverter(Path.class, ResultFile::path);
        line.setExecutionExceptionHandler((failure, command, parsed) -> reportFailure(failure, command.getErr()));
        return line.execute(args);
    }

    /** Prints a failure: one line for an error that the user can fix, and a stack trace for a bug. */
    private static int reportFailure(Exception failure, PrintWriter err) {
        if (failure instanceof IllegalStateException || failure instanceof RunnerException) {
            err.println(failure.getMessage());
        } else if (failure instanceof IOException) {
            err.println(failure);
        } else {
            failure.printStackTrace(err);
        }
        err.flush();
        return CommandLine.ExitCode.SOFTWARE;
    }
}
