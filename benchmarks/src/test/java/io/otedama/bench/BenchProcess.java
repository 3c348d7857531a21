package io.otedama.bench;

import io.otedama.testkit.QuickJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * This module's jar in a separate process, started as users do. It is killed by its process ID at the latest when the
 * test ends.
 */
public final class BenchProcess implements AutoCloseable {
    /** The command line of a fast-starting JVM. */
    public static final List<String> JAVA = List.copyOf(QuickJvm.command("-Xmx256m"));

    private static final Path JAR = Path.of("target/otedama-bench.jar");
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Process process;
    private final List<String> lines = new ArrayList<>();
    private final CompletableFuture<Void> reader;

    private BenchProcess(Process process) {
        this.process = process;
        this.reader = CompletableFuture.runAsync(() -> read(process.inputReader(StandardCharsets.UTF_8)));
    }

    /** Starts a command and captures both of its output streams. */
    static BenchProcess start(String... arguments) {
        return start(List.of(), arguments);
    }

    /** @param flags the JVM options */
    static BenchProcess start(List<String> flags, String... arguments) {
        if (!Files.exists(JAR)) {
            throw new AssertionError(JAR + " is missing: it is made in the package phase");
        }
        List<String> command = new ArrayList<>(JAVA);
        command.addAll(flags);
        command.addAll(List.of("-jar", JAR.toString()));
        command.addAll(List.of(arguments));
        try {
            return new BenchProcess(
                    new ProcessBuilder(command).redirectErrorStream(true).start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a command to completion and returns its output. */
    static String run(String... arguments) throws Exception {
        try (BenchProcess command = start(arguments)) {
            if (command.awaitExit() != 0) {
                throw new AssertionError(String.join(" ", arguments) + " ended with " + command.process.exitValue()
                        + ": " + command.output());
            }
            return command.output();
        }
    }

    private void read(BufferedReader stream) {
        try (stream) {
            for (String line = stream.readLine(); line != null; line = stream.readLine()) {
                synchronized (lines) {
                    lines.add(line);
                    lines.notifyAll();
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for a {@code …: listening on HOST:PORT} line and returns its port. */
    int awaitPort() throws InterruptedException {
        long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        synchronized (lines) {
            while (lines.stream().noneMatch(line -> line.contains(": listening on "))) {
                long remainingMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime());
                if (remainingMs <= 0 || (!process.isAlive() && reader.isDone())) {
                    throw new AssertionError("does not listen: " + output());
                }
                lines.wait(Math.min(remainingMs, 200));
            }
            String line = lines.stream()
                    .filter(text -> text.contains(": listening on "))
                    .findFirst()
                    .orElseThrow();
            return Integer.parseInt(line.substring(line.lastIndexOf(':') + 1));
        }
    }

    String pid() {
        return Long.toString(process.pid());
    }

    /**
     * Sends SIGTERM through the process handle, because {@code Process.destroy} would also close the stream that is
     * being read.
     */
    void terminate() {
        process.toHandle().destroy();
    }

    /** Waits for the process to exit and returns its exit code. */
    int awaitExit() throws Exception {
        if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError("still running: " + output());
        }
        reader.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        return process.exitValue();
    }

    String output() {
        synchronized (lines) {
            return String.join("\n", lines);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
