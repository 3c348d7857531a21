package io.otedama.pool.testkit;

import io.otedama.pool.PoolMain;
import io.otedama.testkit.QuickJvm;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Class data sharing archives of a pool's classes, under {@code target}, which halve the startup work of a process. One
 * demo run creates each, once per build. An archive covers only classes in jars, and these must come first on the class
 * path. If it does not match, Java reads the classes from the jars.
 */
public final class ClassArchive {
    private static final List<String> CLASS_PATH = Stream.of(
                    System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> !entry.isEmpty())
            .toList();
    private static final int TIMEOUT_SECONDS = 120;

    private ClassArchive() {}

    /** Returns the JVM options for the test class path and its archive. */
    static List<String> options() {
        List<String> jars = CLASS_PATH.stream().filter(ClassArchive::isJar).toList();
        List<String> jarsFirst = Stream.concat(
                        jars.stream(), CLASS_PATH.stream().filter(entry -> !isJar(entry)))
                .toList();
        // Logging is disabled so that a mismatch prints nothing to standard output.
        return List.of(option(jars, List.of()), "-Xlog:disable", "-cp", String.join(File.pathSeparator, jarsFirst));
    }

    /** Returns the JVM option for the archive of a runnable jar. Unlike the other archive, it suits a JVM that verifies classes. */
    public static String optionFor(Path jar) {
        return option(List.of(jar.toString()), List.of("-XX:+BytecodeVerificationRemote"));
    }

    private static boolean isJar(String entry) {
        return entry.endsWith(".jar");
    }

    private static synchronized String option(List<String> jars, List<String> javaOptions) {
        Path file = Path.of("target", "classes-" + Integer.toHexString(jars.hashCode()) + ".jsa")
                .toAbsolutePath();
        Path lock = file.resolveSibling(file.getFileName() + ".lock"); // Tests run in several JVMs.
        try {
            Files.createDirectories(file.getParent());
            try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock held = channel.lock()) {
                if (held.isValid() && !isFresh(file, jars)) {
                    create(file, jars, javaOptions);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return "-XX:SharedArchiveFile=" + file;
    }

    private static boolean isFresh(Path file, List<String> jars) throws IOException {
        if (!Files.exists(file)) {
            return false;
        }
        long createdMillis = Files.getLastModifiedTime(file).toMillis();
        return jars.stream().noneMatch(jar -> new File(jar).lastModified() > createdMillis);
    }

    private static void create(Path file, List<String> jars, List<String> javaOptions) throws IOException {
        Path data = Files.createTempDirectory(file.getParent(), "demo");
        List<String> command = QuickJvm.command("-XX:ArchiveClassesAtExit=" + file);
        command.addAll(javaOptions);
        command.addAll(List.of("-cp", String.join(File.pathSeparator, jars), PoolMain.class.getName()));
        command.addAll(QuickDemo.arguments(data, "--http", "127.0.0.1:0", "--payout", "pplns", "--blocks", "1"));
        Files.deleteIfExists(file);
        Process demo = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(data.resolve("output").toFile())
                .start();
        try {
            if (!demo.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                demo.destroyForcibly();
            }
        } catch (InterruptedException e) {
            demo.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
