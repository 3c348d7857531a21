package io.otedama.bench.run;

import io.otedama.internal.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Validates the path of a result file before the measurement starts. */
public final class ResultFile implements ITypeConverter<Path> {
    @Override
    public Path convert(String text) {
        if (Files.isDirectory(path(text))) {
            throw new TypeConversionException("'" + text + "' is a directory; give a file name");
        }
        return path(text);
    }

    /** Parses a path and expands a leading {@code ~/}, which the shell does not do in {@code --json=~/result.json}. */
    public static Path path(String text) {
        return text.startsWith("~/") ? Path.of(System.getProperty("user.home"), text.substring(2)) : Path.of(text);
    }

    /** Writes a file, replacing any existing one and creating its directory if necessary. */
    public static void write(Path file, String text) throws IOException {
        WholeFile.makeDirectory(file.toAbsolutePath().resolveSibling(""));
        Files.writeString(file, text);
    }
}
