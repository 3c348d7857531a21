package io.otedama.monero.testkit;

import io.otedama.error.ConfigurationException;
import io.otedama.monero.randomx.RandomX;
import io.otedama.testkit.MissingTool;
import io.otedama.testkit.RequiredTag;
import io.otedama.testkit.Tags;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Finds Monero's programs and the RandomX library. Without them a test is skipped, or fails if {@code CI=true}. */
public final class MoneroPrograms {
    private MoneroPrograms() {}

    public static Path require(String program) {
        RequiredTag.check(Tags.DAEMON);
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, program))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseGet(
                        () -> MissingTool.skipOrFail(program + " is not on the PATH (Debian: apt-get install monero)"));
    }

    /** Returns a light-mode RandomX, which the caller closes. */
    public static RandomX randomX() {
        RequiredTag.check(Tags.DAEMON);
        try {
            return new RandomX(RandomX.SYSTEM_LIBRARY, RandomX.Mode.LIGHT);
        } catch (ConfigurationException e) {
            return MissingTool.skipOrFail(e.getMessage());
        }
    }
}
