package io.otedama.pool.testkit;

import io.otedama.pool.PoolMain;
import io.otedama.testkit.QuickJvm;
import io.otedama.testkit.TemporaryHome;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A program of this module in a separate process, which is killed at the latest when the test ends. */
public final class PoolProcess extends RunningCommand {
    public static final String JAVA = QuickJvm.JAVA;

    /** The build sets this property so that the chain definitions do not expire in tests. */
    private static final String LAST_DAY_PROPERTY = "otedama.lastDay";

    private static final int PRINTED_LINES = 100;

    private final Process process;
    private final List<CompletableFuture<Void>> readers;

    private PoolProcess(Process process) {
        this.process = process;
        this.readers = List.of(
                startReader(() -> read(process.inputReader(StandardCharsets.UTF_8), out)),
                startReader(() -> read(process.errorReader(StandardCharsets.UTF_8), err)));
        var unused = readers.get(1).whenComplete((ended, failure) -> printEndOfLog());
    }

    /** A test that fails on a closed port or a timeout would otherwise leave no trace of what its processes did. */
    private void printEndOfLog() {
        List<String> lines = err().lines().toList();
        List<String> end = lines.subList(Math.max(0, lines.size() - PRINTED_LINES), lines.size());
        System.out.println("Process " + pid() + " has ended. Its log ends with:\n" + String.join("\n", end));
    }

    /** Runs the reader on its own thread, because it blocks constantly and the common pool has few threads. */
    private static CompletableFuture<Void> startReader(Runnable readTask) {
        return CompletableFuture.runAsync(readTask, task -> new Thread(task, "process-output").start());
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

    /** Runs a command with this working and home directory, so that default paths stay out of the checkout. */
    public static PoolProcess startIn(Path directory, String... args) {
        List<String> command = java();
        command.addAll(List.of("-Duser.home=" + directory, PoolMain.class.getName()));
        command.addAll(Arrays.asList(args));
        return launch(new ProcessBuilder(command).directory(directory.toFile()), TemporaryHome.in(directory));
    }

    /** Returns the command line up to the main class: a fast-starting JVM with the test class path. */
    public static List<String> java() {
        List<String> command = quickJava();
        command.addAll(ClassArchive.options());
        return command;
    }

    /** Starts a class of a jar that is not its main class. */
    public static PoolProcess startFromJar(Path jar, Class<?> program, String... args) {
        List<String> command = quickJava();
        command.addAll(List.of("-cp", jar.toString(), program.getName()));
        command.addAll(Arrays.asList(args));
        return launch(command, Map.of());
    }

    private static List<String> quickJava() {
        List<String> command = QuickJvm.command();
        Optional.ofNullable(System.getProperty(LAST_DAY_PROPERTY))
                .ifPresent(day -> command.add("-D" + LAST_DAY_PROPERTY + "=" + day));
        return command;
    }

    /** Starts a runnable jar, as users do. */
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
        return launch(new ProcessBuilder(command), environment);
    }

    private static PoolProcess launch(ProcessBuilder builder, Map<String, String> environment) {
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
                appendLine(lines, line);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public long pid() {
        return process.pid();
    }

    @Override
    boolean isFinished() {
        return !process.isAlive() && readers.get(0).isDone();
    }

    /**
     * Sends SIGTERM through the process handle, because {@code Process.destroy} would also close the streams that are
     * being read.
     */
    @Override
    public void terminate() {
        process.toHandle().destroy();
    }

    /** Sends SIGKILL and waits until the process has exited and all its output has been read. */
    public void kill() throws InterruptedException {
        process.toHandle().destroyForcibly();
        process.waitFor();
        readers.forEach(CompletableFuture::join);
    }

    @Override
    public int awaitExit() throws Exception {
        if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new AssertionError("still running; out: " + out() + ", err: " + err());
        }
        for (CompletableFuture<Void> reader : readers) {
            reader.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
        return process.exitValue();
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
