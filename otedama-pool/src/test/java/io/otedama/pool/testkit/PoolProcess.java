package io.otedama.pool.testkit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A program of this module in a process of its own, killed at the latest when the test ends. */
public final class PoolProcess extends RunningCommand {
    public static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    /** As the tests themselves run: starts sooner. */
    static final List<String> QUICK_START = List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:-BytecodeVerificationRemote");

    /** The build sets it, so that the files of chains do not grow old in tests. */
    private static final String LAST_DAY = "otedama.lastDay";

    private final Process process;
    private final List<CompletableFuture<Void>> readers;

    private PoolProcess(Process process) {
        this.process = process;
        this.readers = List.of(
                reader(() -> read(process.inputReader(StandardCharsets.UTF_8), out)),
                reader(() -> read(process.errorReader(StandardCharsets.UTF_8), err)));
    }

    /** On a thread of its own: it waits all the time, and the common ones are few. */
    private static CompletableFuture<Void> reader(Runnable reading) {
        return CompletableFuture.runAsync(reading, task -> new Thread(task, "process-output").start());
    }

    public static PoolProcess start(Class<?> program, String... args) {
        return start(program, Map.of(), args);
    }

    public static PoolProcess start(Class<?> program, Map<String, String> environment, String... args) {
        List<String> command = java();
        command.add(program.getName());
        command.addAll(Arrays.asList(args));
        return launch(command, environment);
    }

    /** Up to the class: a JVM that starts quickly, with the class path of the tests. */
    public static List<String> java() {
        List<String> command = quickJava();
        command.addAll(ClassArchive.options());
        return command;
    }

    private static List<String> quickJava() {
        List<String> command = new ArrayList<>(List.of(JAVA));
        command.addAll(QUICK_START);
        Optional.ofNullable(System.getProperty(LAST_DAY)).ifPresent(day -> command.add("-D" + LAST_DAY + "=" + day));
        return command;
    }

    /** As users start it. */
    public static PoolProcess startJar(Path jar, String... args) {
        return startJar(List.of(), jar, args);
    }

    public static PoolProcess startJar(List<String> javaOptions, Path jar, String... args) {
        List<String> command = quickJava();
        command.addAll(javaOptions);
        command.addAll(List.of("-jar", jar.toString()));
        command.addAll(Arrays.asList(args));
        return launch(command, Map.of());
    }

    public static PoolProcess startProgram(List<String> command) {
        return launch(command, Map.of());
    }

    public static PoolProcess startProgram(List<String> command, Map<String, String> environment) {
        return launch(command, environment);
    }

    private static PoolProcess launch(List<String> command, Map<String, String> environment) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(environment);
        try {
            return new PoolProcess(builder.start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void read(BufferedReader reader, List<String> lines) {
        try (reader) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) {
                say(lines, line);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public long pid() {
        return process.pid();
    }

    @Override
    boolean isSilent() {
        return !process.isAlive() && readers.get(0).isDone();
    }

    /** SIGTERM, by its own process id; {@code Process.destroy} would also close the streams that are being read. */
    @Override
    public void terminate() {
        process.toHandle().destroy();
    }

    /** SIGKILL, and waits until it is gone and all that it has said is read. */
    public void kill() throws InterruptedException {
        process.toHandle().destroyForcibly();
        process.waitFor();
        readers.forEach(CompletableFuture::join);
    }

    @Override
    public int awaitExit() throws Exception {
        if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError("still running; out: " + out() + ", err: " + err());
        }
        for (CompletableFuture<Void> reader : readers) {
            reader.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }
        return process.exitValue();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
