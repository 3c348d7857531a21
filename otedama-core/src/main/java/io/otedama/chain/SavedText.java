package io.otedama.chain;

import io.otedama.annotation.Internal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Decodes small files that people save with an editor or copy on Windows: UTF-8, or what the mark at the beginning names. Pure. */
@Internal
public final class SavedText {
    private static final String MARK = "\ufeff";

    private SavedText() {}

    /** The text without its mark. What is in another encoding has U+FFFD in the place of some letters, or NUL between them. */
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
