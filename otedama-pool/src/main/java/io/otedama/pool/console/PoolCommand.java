package io.otedama.pool.console;

import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ParentCommand;

/**
 * The base class of all commands; {@link #call} returns the exit code. A command inherits its output and its stop
 * signal from its parent command.
 */
public abstract class PoolCommand implements Callable<Integer> {
    @ParentCommand
    private @Nullable PoolCommand parent;

    /** Where results and messages go. */
    protected CommandOutput output() {
        return Objects.requireNonNull(parent).output();
    }

    /** Asks the command to end. */
    protected StopSignal stop() {
        return Objects.requireNonNull(parent).stop();
    }

    /** Says why the command ends without its work done, and returns that exit code. */
    protected final int fail(int exitCode, @Nullable String why) {
        output().tell(String.valueOf(why));
        return exitCode;
    }
}
