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

    /** Any path as users write it: in {@code --json=~/result.json} no shell expands the home directory. */
    public static Path path(String text) {
        return text.startsWith("~/") ? Path.of(System.getProperty("user.home"), text.substring(2)) : Path.of(text);
    }

    /** Replaces what was there; makes the directory where it is missing. */
    public static void write(Path file, String text) throws IOException {
        WholeFile.makeDirectory(file.toAbsolutePath().resolveSibling(""));
        Files.writeString(file, text);
    }
}
