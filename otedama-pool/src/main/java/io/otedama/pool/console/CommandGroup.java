package io.otedama.pool.console;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that does nothing itself and only groups subcommands, such as {@code ledger}. */
public abstract class CommandGroup extends PoolCommand {
    @Spec
    private @Nullable CommandSpec spec;

    /** Fails with a usage error, because it is only called when no subcommand was given. */
    @Override
    public final Integer call() {
        throw new MissingCommandException(Objects.requireNonNull(spec));
    }

    /** Thrown if the command line lacks a required subcommand. */
    static final class MissingCommandException extends ParameterException {
        private static final long serialVersionUID = 1L;

        MissingCommandException(CommandSpec group) {
            super(
                    group.commandLine(),
                    "Missing command: " + String.join(", ", group.subcommands().keySet()));
        }
    }
}
