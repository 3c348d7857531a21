package io.otedama.gateway.csv;

import io.otedama.chain.SavedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text of a CSV file, with its encoding. It is decoded on each pass, because a copy may not fit the heap. */
final class CsvText {
    /** A byte order mark, and the line in which Excel names the separator. */
    private static final Pattern PREAMBLE = Pattern.compile("(?i)\ufeff?(?:\"?sep=.\"?)?");

    /** How much of the text is searched for the heading, and the length of the longest cell. */
    static final int BUFFER_CHARS = 1 << 18;

    private static final String CHINESE = "GB18030";
    private static final Predicate<String> MALFORMED = Pattern.compile("\ufffd").asPredicate();

    /** A character of the words for total, remarks and customer, or a full-width colon or bracket. No Western word has their bytes. */
    private static final Predicate<String> CHINESE_WORD =
            Pattern.compile("[\u8ba1\u5907\u6237\uff1a\uff08]").asPredicate();

    private final byte[] content;
    private final Charset charset;
    private final String beginning;

    CsvText(byte[] content) throws IOException {
        this.content = content;
        Charset unicode = SavedText.charsetOf(content);
        this.charset = contains(content, unicode, MALFORMED) ? legacyCharset(content) : unicode;
        this.beginning = new String(content, 0, Math.min(content.length, BUFFER_CHARS), charset);
    }

    /** Any bytes are valid Windows-1252, so only its words give away a file that a Chinese Excel has saved. */
    private static Charset legacyCharset(byte[] content) throws IOException {
        if (Charset.isSupported(CHINESE)) {
            Charset chinese = Charset.forName(CHINESE);
            if (!contains(content, chinese, MALFORMED) && contains(content, chinese, CHINESE_WORD)) {
                return chinese;
            }
        }
        return Charset.forName("windows-1252");
    }

    boolean isBinary() throws IOException {
        return contains(content, charset, text -> text.indexOf('\0') >= 0);
    }

    private static boolean contains(byte[] content, Charset encoding, Predicate<String> isWanted) throws IOException {
        Reader reader = new InputStreamReader(new ByteArrayInputStream(content), encoding);
        char[] buffer = new char[8_192];
        for (int count; (count = reader.read(buffer)) >= 0; ) {
            if (isWanted.test(new String(buffer, 0, count))) {
                return true;
            }
        }
        return false;
    }

    private int preambleChars() {
        Matcher preamble = PREAMBLE.matcher(beginning);
        return preamble.lookingAt() ? preamble.end() : 0;
    }

    /** Returns a reader that needs no closing. */
    Reader reader() throws IOException {
        Reader reader = new InputStreamReader(new ByteArrayInputStream(content), charset);
        var unused = reader.skip(preambleChars());
        return reader;
    }

    /** Returns the part that is searched for the heading. */
    String beginning() {
        return beginning.substring(preambleChars());
    }
}
