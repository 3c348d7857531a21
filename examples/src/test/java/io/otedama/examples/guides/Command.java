package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A shell script that has been started on a {@link Host}.
 *
 * @param log receives its standard output and standard error
 */
record Command(String script, Process shell, Path log) {
    /** Generous, because one script can be a whole guide. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** Hashes, addresses and numbers, which differ from run to run. */
    private static final Pattern VARIABLE = Pattern.compile("\\w{26,}|\\d+");

    String output() {
        try {
            return new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int awaitExit() {
        await(script).pollInterval(Duration.ofMillis(20)).atMost(TIMEOUT).until(() -> !shell.isAlive());
        return shell.exitValue();
    }

    Command awaitSuccess() {
        assertThat(awaitExit()).as("the exit code of %s%s", script, output()).isZero();
        return this;
    }

    /** Waits until the output matches, and returns the match's last group. */
    String awaitOutput(String regex) {
        Pattern pattern = Pattern.compile(regex, Pattern.MULTILINE);
        await(regex + " from " + script)
                .until(() -> !shell.isAlive() || pattern.matcher(output()).find());
        Matcher match = pattern.matcher(output());
        assertThat(match.find())
                .as("%s in the output of %s%s", regex, script, output())
                .isTrue();
        return match.group(match.groupCount());
    }

    /** Verifies that the output has the lines that a guide shows, in order, apart from their variable parts. */
    void assertShows(String shown) {
        List<String> expected = shown.lines()
                .filter(line -> !line.isBlank() && !line.equals("…"))
                .map(Command::stablePart)
                .toList();
        assertThat(stablePart(output())).as("the output of %s", script).containsSubsequence(expected);
    }

    private static String stablePart(String text) {
        return VARIABLE.matcher(text).replaceAll("#").replaceAll(" +", " ").strip();
    }

    /** Returns the program that the script is waiting for. */
    ProcessHandle program() {
        return shell.children().findFirst().orElseThrow();
    }

    /** Sends SIGTERM to the program, which must then exit with code 0. */
    void stop() {
        program().destroy();
        awaitSuccess();
    }

    /** Kills the script and all its descendants, as {@code kill -9} does. */
    void kill() {
        List<ProcessHandle> descendants = shell.descendants().toList();
        kill(shell.toHandle());
        descendants.forEach(Command::kill);
    }

    static void kill(ProcessHandle process) {
        process.destroyForcibly();
        awaitTermination(process);
    }

    /** An orphan that nobody reaps counts as alive, but no longer has a command. */
    static void awaitTermination(ProcessHandle process) {
        await().pollDelay(Duration.ZERO)
                .until(() -> !process.isAlive() || process.info().command().isEmpty());
    }
}
