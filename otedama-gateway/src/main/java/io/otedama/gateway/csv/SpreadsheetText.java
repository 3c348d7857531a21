package io.otedama.gateway.csv;

import java.util.regex.Pattern;

/** Keeps a spreadsheet from evaluating or reformatting the text in a cell. */
public final class SpreadsheetText {
    /**
     * Text that a spreadsheet would not show as written: a formula, or anything that reads as a number, date or truth
     * value. Account names can be any text that a miner logged in with.
     */
    private static final Pattern NOT_PLAIN =
            Pattern.compile("(?is)[^\\p{L}\\d].*|\\d[^\\p{L}]*(?:(?:e|t|am|pm)[^\\p{L}]*)?|true|false"
                    + "|(?=.*\\d)\\d{0,2}\\W?(?:jan(?:uary?)?|feb(?:ruary?)?|mar(?:ch|s|zo)?|apr(?:ile?)?|mayo?|jun(?:e|io?)?|jul(?:y|io?)?"
                    + "|aug(?:ust)?|sep(?:t|tember)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?)[\\d\\W]*");

    /** In some locales a spreadsheet splits at these characters, which would start a new cell inside the text. */
    private static final Pattern FORMULA_AFTER_DELIMITER = Pattern.compile("([;\\t\\r\\n][ \"]{0,64})([=+@-])");

    private SpreadsheetText() {}

    /** Escapes a cell where necessary with an apostrophe, which makes a spreadsheet treat it as text. */
    public static String escape(String cell) {
        String escaped = FORMULA_AFTER_DELIMITER.matcher(cell).replaceAll("$1'$2");
        return NOT_PLAIN.matcher(cell).matches() ? "'" + escaped : escaped;
    }

    /** Removes the leading apostrophe, which a spreadsheet keeps when it opens and saves a CSV file. */
    static String unescape(String cell) {
        return cell.startsWith("'") ? cell.substring(1) : cell;
    }
}
