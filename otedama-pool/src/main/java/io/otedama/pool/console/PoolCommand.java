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

    /** Returns the output for results and messages. */
    protected CommandOutput output() {
        return Objects.requireNonNull(parent).output();
    }

    /** Returns the signal that asks the command to stop. */
    protected StopSignal stopSignal() {
        return Objects.requireNonNull(parent).stopSignal();
    }

    /** Prints why the command failed, and returns the given exit code. */
    protected final int fail(int exitCode, @Nullable String message) {
        output().printMessage(String.valueOf(message));
        return exitCode;
    }
}
