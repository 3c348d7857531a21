package io.otedama.simulation.world;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.otedama.pool.testkit.CommandRun;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Runs the pool's command-line tools in this process. */
public final class Commands {
    private Commands() {}

    /** Runs a command, which must succeed, and returns its output. */
    public static List<String> run(String... words) {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        Level level = root.getLevel();
        CommandRun run = CommandRun.of(words);
        root.setLevel(level); // A command sets the level of the whole process, and so of every later pool.
        if (run.exitCode() != 0) {
            throw new AssertionError("`" + String.join(" ", words) + "` failed: " + run.err() + run.out());
        }
        return run.out();
    }
}
