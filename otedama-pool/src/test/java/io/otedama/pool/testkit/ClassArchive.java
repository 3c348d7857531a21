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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A class data sharing archive of a pool's classes, under {@code target}, which halves the startup work of a process.
 * One demo run creates it, once per build. It covers only classes in jars, and these must come first on the class path.
 */
final class ClassArchive {
    private static final List<String> CLASS_PATH =
            List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1));
    private static final String JARS = join(CLASS_PATH.stream().filter(ClassArchive::isJar));
    private static final String FULL_CLASS_PATH =
            join(Stream.concat(Stream.of(JARS), CLASS_PATH.stream().filter(entry -> !isJar(entry))));
    private static final Path FILE = Path.of("target", "classes-" + Integer.toHexString(JARS.hashCode()) + ".jsa")
            .toAbsolutePath();
    private static final int TIMEOUT_SECONDS = 120;

    private static boolean created;

    private ClassArchive() {}

    private static boolean isJar(String entry) {
        return entry.endsWith(".jar");
    }

    private static String join(Stream<String> entries) {
        return entries.filter(entry -> !entry.isEmpty()).collect(Collectors.joining(File.pathSeparator));
    }

    /** Returns the JVM options for the test class path and the archive. */
    static synchronized List<String> options() {
        if (!created) {
            try {
                createOnce();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            created = true;
        }
        // If the archive does not match, classes are read from the jars. Logging is disabled so that this prints
        // nothing to standard output.
        return List.of("-XX:SharedArchiveFile=" + FILE, "-Xlog:disable", "-cp", FULL_CLASS_PATH);
    }

    private static void createOnce() throws IOException {
        Files.createDirectories(FILE.getParent());
        Path lock = FILE.resolveSibling(FILE.getFileName() + ".lock"); // Tests run in several JVMs.
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock held = channel.lock()) {
            if (held.isValid() && !isFresh()) {
                create();
            }
        }
    }

    private static boolean isFresh() throws IOException {
        if (!Files.exists(FILE)) {
            return false;
        }
        long createdMillis = Files.getLastModifiedTime(FILE).toMillis();
        return CLASS_PATH.stream()
                .filter(ClassArchive::isJar)
                .noneMatch(jar -> new File(jar).lastModified() > createdMillis);
    }

    private static void create() throws IOException {
        Path data = Files.createTempDirectory(FILE.getParent(), "demo");
        List<String> command =
                QuickJvm.command("-XX:ArchiveClassesAtExit=" + FILE, "-cp", JARS, PoolMain.class.getName());
        command.addAll(QuickDemo.arguments(data, "--http", "127.0.0.1:0", "--payout", "pplns", "--blocks", "1"));
        Files.deleteIfExists(FILE);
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
