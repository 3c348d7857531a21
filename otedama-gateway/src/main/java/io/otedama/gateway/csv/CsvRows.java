package io.otedama.gateway.csv;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import io.otedama.chain.SavedText;
import io.otedama.gateway.csv.CsvFile.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Collects the rows of a CSV file in bounded memory. Empty rows and trailing empty cells, of which a spreadsheet may save
 * millions, take none. Not thread-safe.
 */
final class CsvRows extends AbstractBaseCsvCallbackHandler<Row> {
    static final int MAX_COLUMNS = 1_024;

    /** The heading of a column of row numbers, which makes its line look like a comment. */
    static final String NUMBER_SIGN = "#";

    /** The approximate size of a string or a row without its content. */
    private static final int OBJECT_BYTES = 48;

    private final List<String> cells = new ArrayList<>();
    private final List<Long> commentLines = new ArrayList<>();
    private final List<Long> remarkLines = new ArrayList<>();
    private final long maxBytes;
    private final long headingLine;
    private final char separator;
    private int remarks;
    private long bytes;
    private boolean isTooWide;

    /** @param headingLine 0 while the heading is being searched for */
    CsvRows(long maxBytes, long headingLine, char separator) {
        this.separator = separator;
        this.headingLine = headingLine;
        this.maxBytes = maxBytes;
    }

    @Override
    protected void handleField(int index, char[] buffer, int offset, int length, boolean isQuoted) {
        int start = offset;
        int end = offset + length;
        while (start < end && isBlank(buffer[start])) {
            start++;
        }
        while (start < end && isBlank(buffer[end - 1])) {
            end--;
        }
        if (start == end) {
            return;
        }
        isTooWide |= index >= MAX_COLUMNS;
        bytes += OBJECT_BYTES + (long) Character.BYTES * (end - start);
        if (!isTooWide && !isTooLarge()) {
            cells.addAll(Collections.nCopies(index - cells.size(), ""));
            cells.add(new String(buffer, start, end - start));
        }
    }

    private static boolean isBlank(char c) {
        return Character.getType(c) == Character.SPACE_SEPARATOR || "\t\u180e\u200b\ufeff".indexOf(c) >= 0;
    }

    @Override
    protected void handleComment(char[] buffer, int offset, int length) {
        if (length > 0 && buffer[offset] == separator && (headingLine == 0 || getStartingLineNumber() == headingLine)) {
            String line = NUMBER_SIGN + new String(buffer, offset, length);
            // A quoted heading may contain the separator, which would shift the columns.
            String[] headings =
                    line.contains("\"") ? new String[0] : line.split(String.valueOf(separator), MAX_COLUMNS + 1);
            for (int i = 0; i < headings.length; i++) {
                handleField(i, headings[i].toCharArray(), 0, headings[i].length(), false);
            }
        } else if (getStartingLineNumber() > headingLine) {
            boolean isRemark = length > 0 && buffer[offset] == ' ';
            remarks += isRemark ? 1 : 0;
            List<Long> lines = isRemark ? remarkLines : commentLines;
            if (lines.size() < SavedText.MAX_PROBLEMS) {
                lines.add(getStartingLineNumber());
            }
        }
    }

    /** Returns a row without cells for a comment or an empty row. */
    @Override
    protected Row buildRecord() {
        Row row = new Row(getStartingLineNumber(), List.copyOf(cells));
        bytes += cells.isEmpty() ? 0 : OBJECT_BYTES + (long) Integer.BYTES * cells.size();
        cells.clear();
        return row;
    }

    /** Returns the first lines below the heading that begin with {@code #} and a space. */
    List<Long> remarkLines() {
        return remarkLines;
    }

    int remarks() {
        return remarks;
    }

    /** Returns the first other comments below the heading. They may be rows that begin with an error such as {@code #REF!}. */
    List<Long> commentLines() {
        return commentLines;
    }

    /** Returns whether a value beyond {@link #MAX_COLUMNS} was dropped. */
    boolean isTooWide() {
        return isTooWide;
    }

    /** Returns whether values are being dropped for lack of memory. */
    boolean isTooLarge() {
        return bytes > maxBytes;
    }
}
