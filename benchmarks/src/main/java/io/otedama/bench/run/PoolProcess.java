package io.otedama.bench.run;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One running process of the pool jar; {@code close} stops it. Not thread-safe. */
public final class PoolProcess implements AutoCloseable {
    private static final long STOP_TIMEOUT_SECONDS = 60;

    private final Process process;
    private final Path output;
    private final Path log;

    /**
     * Starts the process and returns at once. Its output and log are written next to its settings file.
     *
     * @param program the runnable jar, or a start script
     * @param flags the JVM options for a jar; a script chooses its own
     */
    public PoolProcess(Path program, List<String> flags, Path settings, String... options) throws IOException {
        output = Files.createTempFile(settings.resolveSibling(""), "pool", ".out");
        log = Files.createTempFile(settings.resolveSibling(""), "pool", ".log");
        List<String> command = new ArrayList<>();
        if (program.toString().endsWith(".jar")) {
            command.add(Programs.ofJdk("java"));
            command.addAll(flags);
            command.add("-jar");
        }
        command.addAll(List.of(program.toAbsolutePath().toString(), "run", "--config", settings.toString()));
        command.addAll(List.of(options));
        process = new ProcessBuilder(command)
                .redirectOutput(output.toFile())
                .redirectError(log.toFile())
                .start();
    }

    /**
     * Waits for the listen address that the pool prints for a port. Returns null if it does not appear in time, or the
     * process has exited.
     */
    public @Nullable InetSocketAddress await(String port, long seconds) {
        Waits.await(() -> !process.isAlive() || announcedAddress(read(output), port) != null, seconds);
        return process.isAlive() ? announcedAddress(read(output), port) : null;
    }

    /** Like {@link #await}, but fails if the address does not appear. */
    public InetSocketAddress require(String port, long seconds) {
        InetSocketAddress address = await(port, seconds);
        if (address == null) {
            throw new IllegalStateException("the pool did not start: " + log());
        }
        return address;
    }

    /** Returns what it has written to standard output. */
    public String output() {
        return read(output);
    }

    /** Parses the address from {@code NAME: listening on HOST:PORT}; returns null if there is no such line. */
    public static @Nullable InetSocketAddress announcedAddress(String output, String name) {
        Matcher line = Pattern.compile("(?m)^" + name + ": listening on (\\S+):(\\d+)(?: |$)")
                .matcher(output);
        return line.find() ? new InetSocketAddress(line.group(1), Integer.parseInt(line.group(2))) : null;
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return ""; // The file does not exist yet, or ends in the middle of a character.
        }
    }

    /** Returns the log so far. */
    public String log() {
        return read(log);
    }

    /** Returns the logged errors and exceptions. */
    public List<String> errors() {
        return log().lines()
                .filter(line -> line.contains(" ERROR ") || line.matches("^(\\S+\\.)+\\S*(Exception|Error)\\b.*"))
                .toList();
    }

    public long pid() {
        return process.pid();
    }

    /** Sends {@code SIGKILL} and returns at once. */
    public void kill() {
        process.destroyForcibly();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Waits for the process to exit. Returns false if that takes longer than a service manager would allow. */
    public boolean awaitExit() throws InterruptedException {
        return process.waitFor(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!awaitExit()) {
                process.destroyForcibly().waitFor(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
