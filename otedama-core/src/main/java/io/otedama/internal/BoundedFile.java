package io.otedama.internal;

import io.otedama.error.ConfigurationException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a whole file up to a size limit, so that a wrong file, a device or a pipe cannot exhaust the heap. Thread-safe. */
public final class BoundedFile {
    public static final int MIB = 1 << 20;

    /** The maximum size of a configuration file; real ones have a few kilobytes. */
    public static final int MAX_CONFIG_BYTES = MIB;

    private BoundedFile() {}

    /**
     * Returns the content of a configuration file.
     *
     * @throws ConfigurationException if it is larger than {@link #MAX_CONFIG_BYTES}; the key is the file's name
     */
    public static byte[] readConfig(Path file) throws IOException {
        try {
            return read(file, MAX_CONFIG_BYTES);
        } catch (TooLargeException e) {
            throw new ConfigurationException(file.toString(), e.problem(), "Check that this is the right file");
        }
    }

    /**
     * Returns the content of the file.
     *
     * @throws TooLargeException if it has more than {@code maxBytes} bytes
     */
    public static byte[] read(Path file, int maxBytes) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] content = in.readNBytes(maxBytes + 1);
            if (content.length > maxBytes) {
                throw new TooLargeException(file, maxBytes);
            }
            return content;
        }
    }

    /** Thrown if a file exceeds its size limit. */
    public static final class TooLargeException extends IOException {
        private static final long serialVersionUID = 1L;

        private final int maxBytes;

        TooLargeException(Path file, int maxBytes) {
            super(file + " " + problem(maxBytes));
            this.maxBytes = maxBytes;
        }

        /** Returns the message without the file name, such as {@code is larger than 1 MiB}. */
        public String problem() {
            return problem(maxBytes);
        }

        private static String problem(int maxBytes) {
            return "is larger than " + (maxBytes % MIB == 0 ? maxBytes / MIB + " MiB" : maxBytes + " bytes");
        }
    }
}
