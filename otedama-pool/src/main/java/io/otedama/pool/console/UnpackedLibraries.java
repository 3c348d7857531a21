package io.otedama.pool.console;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The directory into which this process unpacks native libraries. Their loaders leave them for Java to delete when it
 * ends, but {@link StopSignal} halts it before that.
 */
public final class UnpackedLibraries {
    private static final List<String> SETTINGS = List.of("fr.acinq.secp256k1.tmpdir", "org.sqlite.tmpdir");

    private final @Nullable Path directory;

    private UnpackedLibraries(@Nullable Path directory) {
        this.directory = directory;
    }

    /** To be called before a library is loaded. Where nothing can be written, the loaders say what to do. */
    public static UnpackedLibraries ofProcess() {
        try {
            Path directory = Files.createTempDirectory("otedama-lib");
            SETTINGS.forEach(name -> System.getProperties().putIfAbsent(name, directory.toString()));
            return new UnpackedLibraries(directory);
        } catch (IOException e) {
            return new UnpackedLibraries(null);
        }
    }

    public void delete() {
        if (directory == null) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Files.delete(file);
            }
            Files.delete(directory);
        } catch (IOException e) {
            return; // some systems keep a library that is loaded
        }
    }
}
