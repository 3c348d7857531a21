package io.otedama.bench.run;

import io.otedama.internal.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** A file for results: whether it can be one is looked at before anything is measured. */
public final class ResultFile implements ITypeConverter<Path> {
    @Override
    public Path convert(String text) {
        if (Files.isDirectory(path(text))) {
            throw new TypeConversionException("'" + text + "' is a directory; name a file");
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
