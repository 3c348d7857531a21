package io.otedama.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a program that has to succeed. */
final class Command {
    private static final long TIMEOUT_MINUTES = 20;

    private Command() {}

    /** Runs the program and returns its combined standard output and standard error. */
    static String run(Path directory, List<String> command) throws IOException, InterruptedException {
        Path log = Files.createTempFile("otedama-command", ".log");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            boolean succeeded = process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES) && process.exitValue() == 0;
            String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
            assertThat(succeeded)
                    .withFailMessage(() -> command.get(0) + " failed in " + directory + ":\n" + output)
                    .isTrue();
            return output;
        } finally {
            process.destroyForcibly();
            Files.delete(log);
        }
    }
}
