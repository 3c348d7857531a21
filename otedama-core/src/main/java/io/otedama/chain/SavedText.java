package io.otedama.chain;

import io.otedama.annotation.Internal;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.BoundedFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Reads small text files as editors save them: UTF-8, or the encoding that a byte order mark names. It also defines the
 * limits for all configuration files. Thread-safe.
 */
@Internal
public final class SavedText {
    /** The largest configuration file; real ones have a few kilobytes. */
    public static final int MAX_BYTES = BoundedFile.MIB;

    /** The longest line of a chain or firmware file, comments aside. */
    public static final int MAX_LINE_CHARS = 2_000;

    /** A reader stops after this many errors: it was probably given the wrong file. */
    public static final int MAX_PROBLEMS = 30;

    private static final String MARK = "\ufeff";

    private SavedText() {}

    /**
     * Reads and decodes a configuration file.
     *
     * @throws ConfigurationException if it is larger than {@link #MAX_BYTES}; the key is the file's name
     */
    public static String read(Path file) throws IOException {
        return decode(bytes(file));
    }

    /** Like {@link #read}, for a format that defines its own encoding. */
    public static byte[] bytes(Path file) throws IOException {
        try {
            return BoundedFile.read(file, MAX_BYTES);
        } catch (BoundedFile.TooLargeException e) {
            throw new ConfigurationException(file.toString(), e.problem(), "Check that this is the right file");
        }
    }

    /** Returns the text without its byte order mark. Text in another encoding yields U+FFFD or NUL characters. */
    public static String decode(byte[] bytes) {
        Charset charset = StandardCharsets.UTF_8;
        if (begins(bytes, 0xff, 0xfe)) { // what Windows calls Unicode
            charset = StandardCharsets.UTF_16LE;
        } else if (begins(bytes, 0xfe, 0xff)) {
            charset = StandardCharsets.UTF_16BE;
        }
        String text = new String(bytes, charset);
        return text.startsWith(MARK) ? text.substring(1) : text;
    }

    private static boolean begins(byte[] bytes, int first, int second) {
        return bytes.length > 1 && (bytes[0] & 0xff) == first && (bytes[1] & 0xff) == second;
    }
}
