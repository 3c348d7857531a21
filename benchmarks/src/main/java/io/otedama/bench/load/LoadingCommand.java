package io.otedama.bench.load;

import io.otedama.bench.run.BenchResult;
import io.otedama.bench.run.ResultOutput;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Base class of the commands that generate load according to a {@link LoadPlan}. Results measured before a failure are
 * kept.
 */
public abstract class LoadingCommand implements Callable<Integer> {
    @ArgGroup(exclusive = false, heading = "%nTarget and load:%n")
    private @Nullable LoadPlan options;

    @Option(names = "--label", paramLabel = "TEXT", description = "Name of the result. Default: the command's name.")
    private @Nullable String label;

    @Mixin
    protected final ResultOutput output = new ResultOutput();

    /** Returns whether a server was given. */
    protected final boolean hasPlan() {
        return options != null;
    }

    /**
     * Returns the validated plan from the command line.
     *
     * @param alternativeHint a suffix for the error message about a missing {@code --server}
     */
    protected final LoadPlan plan(String alternativeHint) {
        if (options == null) {
            throw output.usageError("Missing required option: --server HOST:PORT" + alternativeHint);
        }
        return output.checked("", options::check);
    }

    /**
     * Runs a measurement, and writes the result even if it fails.
     *
     * @param show receives the result at the end, also after a failure
     */
    protected final BenchResult load(
            LoadPlan plan, BiConsumer<LoadRun, BenchResult> measure, Consumer<BenchResult> show) throws IOException {
        BenchResult result = new BenchResult(label == null ? output.command() : label);
        plan.describe(result);
        output.trackProcesses(plan.pids());
        try (LoadRun run = new LoadRun(plan)) {
            measure.accept(run, result);
            return result;
        } catch (RuntimeException e) {
            result.markFailed(e);
            throw e;
        } finally {
            output.finish(result);
            show.accept(result);
            output.out().flush();
            output.write(result);
        }
    }
}
