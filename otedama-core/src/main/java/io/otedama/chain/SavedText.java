package io.otedama.chain;

import io.otedama.annotation.Internal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * Decodes small text files as editors save them: UTF-8, or the encoding that a byte order mark names. It also defines the
 * limits of the line-oriented configuration files. Thread-safe.
 */
@Internal
public final class SavedText {
    /** The maximum line length in a chain or firmware file, excluding comments. */
    public static final int MAX_LINE_CHARS = 2_000;

    /** A reader stops after this many errors: it was probably given the wrong file. */
    public static final int MAX_PROBLEMS = 30;

    private static final String BYTE_ORDER_MARK = "\ufeff";

    private SavedText() {}

    /** Returns the text without its byte order mark. Text in another encoding yields U+FFFD or NUL characters. */
    public static String decode(byte[] bytes) {
        String text = new String(bytes, charsetOf(bytes));
        return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    }

    /** Returns the encoding that a byte order mark names, or else UTF-8. */
    @Internal
    public static Charset charsetOf(byte[] bytes) {
        if (startsWith(bytes, 0xff, 0xfe)) { // Windows calls this encoding "Unicode".
            return StandardCharsets.UTF_16LE;
        }
        return startsWith(bytes, 0xfe, 0xff) ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_8;
    }

    private static boolean startsWith(byte[] bytes, int first, int second) {
        return bytes.length > 1 && (bytes[0] & 0xff) == first && (bytes[1] & 0xff) == second;
    }
}
