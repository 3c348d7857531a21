package io.otedama.stratum.v2.frame;

import java.nio.charset.StandardCharsets;

/**
 * Helpers for the Stratum V2 string type STR0_255, which is restricted here to UTF-8 without control characters so
 * that a peer's text is safe to log.
 */
public final class Text {
    private static final char REPLACEMENT = '\uFFFD';

    private Text() {}

    /**
     * Decodes a peer's text so that it is safe to log: control characters, line separators and invalid UTF-8 become
     * U+FFFD.
     */
    public static String decode(byte[] bytes, int offset, int length) {
        return withoutControls(new String(bytes, offset, length, StandardCharsets.UTF_8));
    }

    private static String withoutControls(String text) {
        StringBuilder clean = new StringBuilder(text);
        for (int i = 0; i < clean.length(); i++) {
            if (isControl(clean.charAt(i))) {
                clean.setCharAt(i, REPLACEMENT);
            }
        }
        return clean.toString();
    }

    static byte[] encode(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (isControl(text.charAt(i))) {
                throw new IllegalArgumentException(
                        "found a control character at index " + i + " of \"" + withoutControls(text) + '"');
            }
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns whether the character is a control character or line separator, which strings must not contain. */
    public static boolean isControl(int c) {
        return Character.isISOControl(c) || c == '\u2028' || c == '\u2029';
    }
}
