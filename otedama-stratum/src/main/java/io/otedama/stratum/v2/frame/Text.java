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
     * What a peer sent, fit for a log: control characters, line separators and bytes that are not UTF-8 become U+FFFD.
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

    /** True for what must not be in a text. */
    public static boolean isControl(int c) {
        return Character.isISOControl(c) || c == '\u2028' || c == '\u2029';
    }
}
