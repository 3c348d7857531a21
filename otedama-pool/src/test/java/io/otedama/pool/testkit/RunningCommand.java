package io.otedama.pool.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** A running command and its output. It is stopped at the latest when the test ends. */
public abstract class RunningCommand implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    final List<String> out = new ArrayList<>();
    final List<String> err = new ArrayList<>();

    static void appendLine(List<String> lines, String line) {
        synchronized (lines) {
            lines.add(line);
            lines.notifyAll();
        }
    }

    /** Returns whether the command will produce no more output. */
    abstract boolean isFinished();

    /** Requests a graceful shutdown. */
    public abstract void terminate();

    /** Waits for the command to exit and returns its exit code. */
    public abstract int awaitExit() throws Exception;

    @Override
    public abstract void close();

    /** Waits for the first matching line of standard output and returns it. */
    public String awaitLine(Predicate<String> condition) throws InterruptedException {
        return await(out, condition);
    }

    /** Waits for a line of standard error with this text. */
    public void awaitErr(String text) throws InterruptedException {
        await(err, line -> line.contains(text));
    }

    private String await(List<String> lines, Predicate<String> condition) throws InterruptedException {
        long deadlineNs = System.nanoTime() + TIMEOUT.toNanos();
        synchronized (lines) {
            while (lines.stream().noneMatch(condition)) {
                long remainingMs = (deadlineNs - System.nanoTime()) / 1_000_000;
                if (remainingMs <= 0 || isFinished()) {
                    throw new AssertionError("no such line; out: " + out() + ", err: " + err());
                }
                lines.wait(Math.min(remainingMs, 200));
            }
            return lines.stream().filter(condition).findFirst().orElseThrow();
        }
    }

    /** Waits for the {@code stratum: listening on} line and returns its port. */
    public int awaitPort() throws InterruptedException {
        String line = awaitLine(l -> l.startsWith("stratum: listening on "));
        return Integer.parseInt(line.substring(line.lastIndexOf(':') + 1));
    }

    public List<String> out() {
        synchronized (out) {
            return List.copyOf(out);
        }
    }

    public String err() {
        synchronized (err) {
            return String.join("\n", err);
        }
    }
}
