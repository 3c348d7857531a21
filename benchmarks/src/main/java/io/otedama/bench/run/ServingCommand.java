package io.otedama.bench.run;

import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * Base class of the commands that serve until a signal ends the process. They keep no state, so they need no cleanup.
 */
public abstract class ServingCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    /**
     * Starts the server and returns its listen address as HOST:PORT.
     *
     * @throws IllegalArgumentException if an option is invalid
     */
    protected abstract String start() throws IOException;

    /** Prints a line of the form {@code COMMAND: TEXT}. */
    protected final void announce(String text) {
        CommandLine line = Objects.requireNonNull(spec).commandLine();
        line.getOut().println(line.getCommandName() + ": " + text);
    }

    @Override
    public final Integer call() throws IOException, InterruptedException {
        CommandLine line = Objects.requireNonNull(spec).commandLine();
        try {
            announce("listening on " + start());
        } catch (IllegalArgumentException e) {
            throw new ParameterException(line, e.getMessage(), e);
        }
        Thread.currentThread().join();
        return 0;
    }
}
