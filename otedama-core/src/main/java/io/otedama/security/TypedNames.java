package io.otedama.security;

import io.otedama.annotation.Internal;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Shows people the worker names that the pool stores {@linkplain WorkerNames#withAsciiWorker percent-encoded}. */
@Internal
public final class TypedNames {
    private static final Pattern ENCODED_CHARACTER = Pattern.compile("%[C-F][0-9A-F](?:%[89AB][0-9A-F]){1,3}");

    /** Characters that could hide, reorder or break the text around them, and the result of malformed UTF-8. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}\\x{FFFD}]");

    private static final Pattern NOT_OF_A_WORD = Pattern.compile("[^\\p{L}\\p{M}\\p{Nd}\\x{1F300}-\\x{1FAFF}.#()-]");

    /** A dot after www, before what may be a top-level domain, or at the start of an IPv4 address. */
    private static final Pattern DOT_OF_A_HOST =
            Pattern.compile("(?i)(?<=www)\\.|\\.(?=[\\p{L}\\p{M}]{2,}+(?!\\d))|(?<=\\d)\\.(?=\\d+\\.\\d+\\.\\d)");

    /** The spaces and signs of a label such as {@code Hall A/3:7 S21+}, in places where they begin no link or command. */
    private static final Pattern OF_A_LABEL = Pattern.compile("[_ ]|(?<=[\\p{L}\\d])[/+']|(?<=\\d):");

    private static final int MAX_LABEL_CHARS = 24;

    private TypedNames() {}

    /** Decodes the printable non-ASCII characters. The result is for display, and is no key for a lookup. */
    public static String of(String stored) {
        return ENCODED_CHARACTER.matcher(stored).replaceAll(match -> {
            byte[] bytes = HexFormat.of().withPrefix("%").parseHex(match.group());
            String character = new String(bytes, StandardCharsets.UTF_8);
            return UNPRINTABLE.matcher(character).find() ? match.group() : character;
        });
    }

    /** Like {@link #of}, with underscores for whatever could form a link, a header or a sentence. Anybody can choose a name. */
    public static String asWord(String stored) {
        return DOT_OF_A_HOST
                .matcher(NOT_OF_A_WORD.matcher(of(stored)).replaceAll("_"))
                .replaceAll("_");
    }

    /** Like {@link #asWord}, but keeps the spaces and signs of a short label. For a worker whose login was accepted. */
    public static String ofWorker(String stored) {
        String typed = of(stored);
        boolean isLabel = typed.length() <= MAX_LABEL_CHARS
                && !DOT_OF_A_HOST.matcher(typed).find()
                && !NOT_OF_A_WORD
                        .matcher(OF_A_LABEL.matcher(typed).replaceAll(""))
                        .find();
        return isLabel ? typed : asWord(stored);
    }

    /** Like {@link #ofWorker}, for ACCOUNT.WORKER of a login that was accepted. It keeps that dot, and an address's prefix. */
    public static String ofLogin(String stored) {
        int plain = WorkerNames.accountEnd(stored);
        String[] parts = stored.substring(plain).split("\\.", 2);
        return stored.substring(0, plain).strip()
                + asWord(parts[0])
                + (parts.length > 1 ? "." + ofWorker(parts[1]) : "");
    }
}
