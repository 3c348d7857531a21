package io.otedama.pool.console;

import io.otedama.internal.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The directory into which this process unpacks native libraries. Their loaders leave them for Java to delete when it ends, but
 * {@link StopSignal} halts it before that.
 */
public final class UnpackedLibraries {
    private static final List<String> SETTINGS = List.of("fr.acinq.secp256k1.tmpdir", "org.sqlite.tmpdir");

    private UnpackedLibraries() {}

    /** To be called before a library is loaded; returns what deletes the directory. Where nothing can be written, the loaders say what to do. */
    public static Runnable makeDirectory() {
        try {
            Path directory = Files.createTempDirectory("otedama-lib");
            SETTINGS.forEach(name -> System.getProperties().putIfAbsent(name, directory.toString()));
            return () -> delete(directory);
        } catch (IOException e) {
            return () -> {};
        }
    }

    private static void delete(Path directory) {
        try {
            Directories.delete(directory);
        } catch (IOException e) {
            return; // some systems keep a library that is loaded
        }
    }
}
