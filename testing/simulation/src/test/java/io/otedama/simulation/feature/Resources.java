package io.otedama.simulation.feature;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The files that a simulated pool's settings name. */
final class Resources {
    private Resources() {}

    static Path copy(String name, Path directory) {
        Path file = directory.resolve(name);
        try (InputStream resource = Resources.class.getResourceAsStream("/io/otedama/simulation/" + name)) {
            Files.copy(resource, file);
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
