package io.otedama.gateway.csv;

import io.otedama.chain.SavedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The text of a CSV file, with its encoding. It is decoded on each pass, because a copy may not fit the heap. */
final class CsvText {
    /** A byte order mark, and the line in which Excel names the separator. */
    private static final Pattern PREAMBLE = Pattern.compile("(?i)\ufeff?(?:\"?sep=.\"?)?");

    /** How much of the text is searched for the heading, and the length of the longest cell. */
    static final int BUFFER_CHARS = 1 << 18;

    private final byte[] content;
    private final Charset charset;
    private final String beginning;

    CsvText(byte[] content) throws IOException {
        this.content = content;
        Charset unicode = SavedText.charsetOf(content);
        this.charset = contains(unicode, '\ufffd') ? Charset.forName("windows-1252") : unicode;
        this.beginning = new String(content, 0, Math.min(content.length, BUFFER_CHARS), charset);
    }

    boolean isBinary() throws IOException {
        return contains(charset, '\0');
    }

    private boolean contains(Charset encoding, char wanted) throws IOException {
        Reader reader = new InputStreamReader(new ByteArrayInputStream(content), encoding);
        char[] buffer = new char[8_192];
        for (int count; (count = reader.read(buffer)) >= 0; ) {
            if (new String(buffer, 0, count).indexOf(wanted) >= 0) {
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
