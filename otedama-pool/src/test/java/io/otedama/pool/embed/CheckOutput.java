package io.otedama.pool.embed;

import io.otedama.pool.check.PoolCheck;
import io.otedama.pool.console.CommandOutput;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs {@code check} on a builder's settings, which unlike a settings file can name an in-memory transport. */
public final class CheckOutput {
    private CheckOutput() {}

    /** Returns the lines on standard output. */
    public static List<String> of(OtedamaBuilder builder) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        CommandOutput output = new CommandOutput(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
                false);
        new PoolCheck(builder.options(), output).run();
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }
}
