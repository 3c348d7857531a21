package io.otedama.gateway.view;

import static io.otedama.internal.ConfigChecks.require;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** Encodes and decodes the opaque pagination cursors of the API. */
public final class Cursor {
    /** The maximum length of a cursor. */
    public static final int MAX_CHARS = 2_048;

    private static final String SEPARATOR = "\n";

    private Cursor() {}

    public static String of(String... parts) {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString(String.join(SEPARATOR, parts).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Decodes a cursor into its parts.
     *
     * @param count the expected number of parts
     * @throws IllegalArgumentException if the cursor is malformed or has another number of parts
     */
    public static List<String> parts(String text, int count) {
        require(text.length() <= MAX_CHARS, "the cursor is too long");
        String decoded = new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8);
        List<String> parts = List.of(decoded.split(SEPARATOR, count));
        require(parts.size() == count, "the cursor belongs to another list");
        return parts;
    }

    /**
     * Returns the sort key and name of the last row on the previous page of a sorted list.
     *
     * @param order the leading parts of the cursor, which identify the sort order
     * @throws IllegalArgumentException if the cursor belongs to another sort order
     */
    static List<String> keyAndName(String text, String... order) {
        List<String> parts = parts(text, order.length + 2);
        require(parts.subList(0, order.length).equals(List.of(order)), "the cursor belongs to another sort order");
        return parts.subList(order.length, parts.size());
    }
}
