package io.otedama.pool.data.simulate;

import io.otedama.error.PoolException;
import io.otedama.pool.input.Problems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The file of {@code --html}. It is checked before the simulation, so that a mistake in its name does not waste a long run. */
final class ReportFile {
    private static final String OPTION = "--html";

    private final Path file;

    private ReportFile(Path file) {
        this.file = file;
    }

    /** @param data the data directory of a replay, which must stay untouched; null if there is none */
    static ReportFile check(Path file, @Nullable Path data, Problems problems) {
        Path directory = file.toAbsolutePath().getParent();
        if (directory == null || Files.isDirectory(file)) {
            problems.add(OPTION, file + " is a directory", "Name a file, such as report.html");
        } else if (!Files.isDirectory(directory) || !Files.isWritable(Files.exists(file) ? file : directory)) {
            problems.add(
                    OPTION, file + " cannot be written", "Name a file in an existing directory that you may write to");
        } else if (data != null && isInside(Files.exists(file) ? file : directory, data)) {
            problems.add(OPTION, file + " is in the data directory", "Name a file elsewhere");
        }
        return new ReportFile(file);
    }

    private static boolean isInside(Path path, Path directory) {
        try {
            return path.toRealPath().startsWith(directory.toRealPath());
        } catch (IOException e) {
            return false; // A missing data directory is reported when it is opened.
        }
    }

    void write(String page) {
        try {
            Files.writeString(file, page);
        } catch (IOException e) {
            throw new PoolException(file + " could not be written: " + e);
        }
    }
}
