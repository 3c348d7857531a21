package io.otedama.pool.testkit;

import io.otedama.pool.PoolMain;
import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.StopSignal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The result of a command that ran to completion in this process. */
public record CommandRun(int exitCode, List<String> out, String err) {
    public static CommandRun of(String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        CommandOutput output = new CommandOutput(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false);
        int code = new PoolMain(output, new StopSignal()).execute(args);
        return new CommandRun(
                code, out.toString(StandardCharsets.UTF_8).lines().toList(), err.toString(StandardCharsets.UTF_8));
    }
}
