package io.otedama.gateway.csv;

import io.otedama.Reconciliation.Kind;
import io.otedama.internal.Calls;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * The {@code check} cell, which records what the rest of a line was when it was exported. The pool cannot tell that,
 * because its amounts may have changed since. It holds the amounts themselves rather than their hash, so that a
 * spreadsheet's rounding can be told from an edit.
 *
 * @param key a checksum of the line's {@link SheetLine#keys}
 * @param values of its {@link SheetLine#readOnly} cells: base units, or the number of a transaction's kind
 */
record SheetCheck(long key, List<Long> values) {
    /** Makes a spreadsheet treat the cell as text. */
    private static final String PREFIX = "x_";

    private static final Pattern MAY_BE_REWRITTEN = Pattern.compile("[^A-Za-z0-9]+");

    /** Leaves out the characters that escaping, trimming or another encoding may change. */
    static long keyOf(Stream<String> cells) {
        CRC32 checksum = new CRC32();
        cells.map(cell -> Normalizer.normalize(cell, Normalizer.Form.NFC))
                .map(cell -> MAY_BE_REWRITTEN.matcher(cell).replaceAll("") + "/")
                .forEach(cell -> checksum.update(cell.getBytes(StandardCharsets.US_ASCII)));
        return checksum.getValue();
    }

    static Optional<SheetCheck> parse(String text) {
        if (!text.toLowerCase(Locale.ROOT).startsWith(PREFIX)) {
            return Optional.empty();
        }
        return Calls.parsed(() -> Stream.of(text.substring(PREFIX.length()).split("_", -1))
                        .map(number -> Long.parseLong(number, Character.MAX_RADIX))
                        .toList())
                .map(numbers -> new SheetCheck(numbers.get(0), numbers.subList(1, numbers.size())));
    }

    /** Returns the value that stands for a transaction's proposed kind. */
    static long numberOf(@Nullable Kind kind) {
        return kind == null ? 0 : List.of(Kind.values()).indexOf(kind) + 1;
    }

    static @Nullable Kind kindOf(long number) {
        return Stream.of(Kind.values())
                .filter(kind -> numberOf(kind) == number)
                .findFirst()
                .orElse(null);
    }

    String text() {
        return Stream.concat(Stream.of(key), values.stream())
                .map(number -> Long.toString(number, Character.MAX_RADIX))
                .collect(Collectors.joining("_", PREFIX, ""));
    }
}
