package io.otedama.gateway.view;

import static io.otedama.internal.ConfigChecks.require;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** Encodes and decodes the opaque pagination cursors of the API. */
public final class Cursor {
    /** Longest text that is looked at. */
    public static final int MAX_CHARS = 2_048;

    private static final String SEPARATOR = "\n";

    private Cursor() {}

    public static String of(String... parts) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(String.join(SEPARATOR, parts).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * @param count of parts that it was made of
     * @throws IllegalArgumentException when it is not such a cursor
     */
    public static List<String> parts(String text, int count) {
        require(text.length() <= MAX_CHARS, "the cursor is too long");
        String plain = new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8);
        List<String> parts = List.of(plain.split(SEPARATOR, count));
        require(parts.size() == count, "the cursor belongs to another list");
        return parts;
    }

    /**
     * Key and name of the last row that was shown of a sorted list.
     *
     * @param order the parts before them
     * @throws IllegalArgumentException when the cursor is not one of this order
     */
    static List<String> keyAndName(String text, String... order) {
        List<String> parts = parts(text, order.length + 2);
        require(parts.subList(0, order.length).equals(List.of(order)), "the cursor belongs to another sort order");
        return parts.subList(order.length, parts.size());
    }
}
