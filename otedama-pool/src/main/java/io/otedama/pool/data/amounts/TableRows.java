package io.otedama.pool.data.amounts;

import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldModifier;
import io.otedama.internal.SpareHeap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Splits a text file into rows as a spreadsheet does: a quoted cell is one cell, whatever line breaks it contains. The
 * delimiter is detected by trying each candidate and choosing the one that splits the most lines into several cells.
 * Empty rows, of which a spreadsheet may export a million, are dropped while reading.
 */
final class TableRows {
    /** Bounds the memory that a file of very short lines takes. */
    static final int MAX_ROWS = (int) Math.min(500_000, SpareHeap.BYTES / 512);

    /** Bounds the memory that one row takes. Excel has at most this many columns. */
    static final int MAX_CELLS = 16_384;

    private static final List<Character> DELIMITERS = List.of('\t', ';', '|', ',');
    /** A sentinel appended as the last line. If it does not come back as a row, a quote was left open. */
    private static final String SENTINEL = "end";

    private static final Pattern QUOTES = Pattern.compile("[\"\u201c\u201d\uff02]");
    private static final Pattern EMPTY_ROW = Pattern.compile("[\\s,;|\"]*+");
    private static final Pattern LINE_BREAK = Pattern.compile("\\R");

    /** Keeps a quoted cell quoted, and leaves nothing inside that could end the cell or the row. */
    private static final FieldModifier ON_ONE_LINE = new FieldModifier() {
        @Override
        public String modify(long line, int index, boolean quoted, String cell) {
            String flat = LINE_BREAK.matcher(cell).replaceAll(" ");
            return quoted ? '"' + QUOTES.matcher(flat).replaceAll("") + '"' : flat;
        }
    };

    private TableRows() {}

    /**
     * One row of the file.
     *
     * @param line where it starts, counted from 1
     * @param text without line breaks
     * @param hasUnclosedQuote whether it has a quote that is never closed, and so swallowed the rest of the file
     */
    record Row(int line, String text, boolean hasUnclosedQuote) {}

    /**
     * How well one candidate delimiter splits the file.
     *
     * @param tableLines the number of lines that belong to rows with more than one cell
     */
    private record DelimiterScore(char delimiter, int rows, int tableLines) {}

    /**
     * Returns the non-empty rows. If the file has too many, returns one more than {@link #MAX_ROWS}.
     *
     * @throws de.siegmar.fastcsv.reader.CsvParseException if the file has quotes and a row with too many cells
     */
    static List<Row> of(String text) {
        List<Row> rows = new ArrayList<>();
        Consumer<Row> keep = row -> {
            if (rows.size() <= MAX_ROWS
                    && (row.hasUnclosedQuote || !EMPTY_ROW.matcher(row.text).matches())) {
                rows.add(row);
            }
        };
        if (text.indexOf('"') < 0) {
            Iterator<String> lines = text.lines().iterator();
            for (int line = 1; lines.hasNext(); line++) {
                keep.accept(new Row(line, lines.next(), false));
            }
        } else {
            read(text, detectDelimiter(text), keep);
        }
        return rows;
    }

    private static char detectDelimiter(String text) {
        return DELIMITERS.stream()
                .map(delimiter -> read(text, delimiter, row -> {}))
                .filter(score -> score.tableLines > 0)
                .min(Comparator.comparingInt((DelimiterScore score) -> -score.tableLines)
                        .thenComparingInt(DelimiterScore::rows))
                .map(DelimiterScore::delimiter)
                .orElse(' ');
    }

    /**
     * Parses the text with one delimiter and passes each row to the receiver. A row ends where the next CSV record
     * begins.
     */
    private static DelimiterScore read(String text, char delimiter, Consumer<Row> receiver) {
        Iterator<String> lines = text.lines().iterator();
        Iterator<CsvRecord> records = records(text, delimiter);
        int rows = 0;
        int tableLines = 0;
        CsvRecord next = records.next();
        while (next != null && lines.hasNext()) {
            CsvRecord record = next;
            next = records.hasNext() ? records.next() : null;
            int first = (int) record.getStartingLineNumber();
            long end = next == null ? Long.MAX_VALUE : next.getStartingLineNumber();
            String firstLine = lines.next();
            int lineCount = 1;
            for (; first + lineCount < end && lines.hasNext(); lineCount++) {
                lines.next();
            }
            String row = lineCount == 1 ? firstLine : String.join(String.valueOf(delimiter), record.getFields());
            receiver.accept(new Row(first, row, next == null));
            rows++;
            tableLines += record.getFieldCount() > 1 ? lineCount : 0;
        }
        return new DelimiterScore(delimiter, rows, tableLines);
    }

    /** Creates the CSV parser. The caller has limited the file size, so the parser needs no size limits of its own. */
    @SuppressWarnings("removal") // FastCSV 4.0, the oldest supported version, lacks the replacements.
    private static Iterator<CsvRecord> records(String text, char delimiter) {
        return CsvReader.builder()
                .fieldSeparator(delimiter)
                .maxBufferSize(Integer.MAX_VALUE - 8)
                .commentStrategy(CommentStrategy.READ)
                .skipEmptyLines(false)
                .allowExtraFields(true)
                .allowMissingFields(true)
                .allowExtraCharsAfterClosingQuote(true)
                .build(
                        CsvRecordHandler.of(handler -> handler.fieldModifier(ON_ONE_LINE)
                                .maxFields(MAX_CELLS)
                                .maxRecordSize(Integer.MAX_VALUE)
                                .maxFieldSize(Integer.MAX_VALUE)),
                        preprocess(text, delimiter))
                .iterator();
    }

    /**
     * Normalises line endings, appends the sentinel, and removes spaces between a delimiter and a quote, which would
     * hide the opening quote from the CSV parser.
     */
    private static String preprocess(String text, char delimiter) {
        String lines = text.replace("\r\n", "\n").replace('\r', '\n');
        String withSentinel = lines + (lines.endsWith("\n") ? "" : "\n") + SENTINEL;
        return withSentinel.replaceAll("(?m)(^|" + Pattern.quote(String.valueOf(delimiter)) + ") {1,16}\"", "$1\"");
    }
}
