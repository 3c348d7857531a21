package io.otedama.pool.replica;

import io.otedama.error.PoolException;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.PoolCommand;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Gives this machine the key of a group that another one has begun. */
@Command(
        name = "join",
        description =
                "Makes this machine a member of a new group, before its first run. `replica found` prints the whole line.")
public final class ReplicaJoinCommand extends PoolCommand {
    /** The printed line has a path in it. */
    private static final int MAX_INPUT_BYTES = 16_384;

    @Option(names = "--data", paramLabel = "DIR", required = true, description = "The data directory of the pool.")
    private Path data = Path.of("");

    @Parameters(
            index = "0",
            paramLabel = "KEY",
            description = "The secret of the group. Other users can read a command line: - reads it from standard"
                    + " input, and '$${NAME}' from that environment variable.")
    private String key = "";

    @Override
    public Integer call() {
        GroupKey.parse(text()).keep(data, false);
        output().tell("the next run with replica settings joins the others");
        return ExitCode.OK;
    }

    private String text() {
        if (key.equals("-")) {
            return firstLine();
        }
        Problems problems = new Problems(name -> name);
        String text = new EnvironmentText(System::getenv).expand("KEY", key, problems);
        problems.throwIfAny();
        return Objects.requireNonNull(text);
    }

    /** Without what else an editor saves: a byte order mark, and the zeros of UTF-16. */
    private static String firstLine() {
        StringBuilder line = new StringBuilder();
        try {
            for (int i = 0, next = System.in.read(); next >= 0 && i < MAX_INPUT_BYTES; i++, next = System.in.read()) {
                if (next == '\n' && !line.toString().isBlank()) {
                    break;
                }
                if (next > 0 && next <= '~') {
                    line.append((char) next);
                }
            }
        } catch (IOException e) {
            throw new PoolException("standard input cannot be read: " + e.getMessage(), e);
        }
        return line.toString();
    }
}
