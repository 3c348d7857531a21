package io.otedama.pool.data;

import io.otedama.error.JournalException;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.ExitCode;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Option;

/** A command about the journal of a data directory. When that cannot be read or is in use, it says so and ends. */
public abstract class DirectoryCommand implements Callable<Integer> {
    /** Where results and messages go. */
    protected final CommandOutput output;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            required = true,
            description = "The directory that run or demo was given.")
    private Path data = Path.of("");

    @Option(names = "--json", description = "For machines.")
    private boolean json;

    /** For subclasses. */
    protected DirectoryCommand(CommandOutput output) {
        this.output = output;
    }

    @Override
    public final Integer call() {
        try {
            return run(data);
        } catch (JournalException e) {
            output.note("otedama-pool: " + e.getMessage());
            return ExitCode.UNREADABLE;
        }
    }

    /** The data directory. */
    protected final Path data() {
        return data;
    }

    /** True when the result is for machines. */
    protected final boolean isJson() {
        return json;
    }

    /**
     * Does the work and returns the exit code.
     *
     * @throws JournalException when something cannot be read, or a pool runs there that must not
     */
    protected abstract int run(Path directory);
}
