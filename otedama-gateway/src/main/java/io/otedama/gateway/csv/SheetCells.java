package io.otedama.gateway.csv;

import static io.otedama.gateway.csv.WrittenValue.invalid;

import io.otedama.Reconciliation.Kind;
import io.otedama.chain.CoinUnit;
import io.otedama.error.ConfigurationException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes and parses the cells of a reconciliation sheet. Parsing throws a {@link ConfigurationException} without a key for a
 * text that it cannot read.
 *
 * @param usesDecimalComma whether the numbers that are parsed have a decimal comma
 */
record SheetCells(CoinUnit unit, String ticker, boolean usesDecimalComma) {
    /** A spreadsheet saves a number as it shows it: in about ten digits. This is the relative error of that. */
    private static final BigDecimal DISPLAY_ERROR = new BigDecimal("5E-9");

    private static final BigDecimal SMALLEST_MAGNITUDE = new BigDecimal("0.1");
    private static final Pattern TXID = Pattern.compile("\\p{XDigit}{64}");

    static String word(@Nullable Kind kind) {
        return kind == null ? "" : kind.name().toLowerCase(Locale.ROOT);
    }

    static Kind kind(String text) {
        return Stream.of(Kind.values())
                .filter(kind -> kind.name().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(
                        () -> invalid(text, "is not a kind", "Write payment, withdrawal, transfer, ignore or later"));
    }

    static String txid(String text) {
        if (!TXID.matcher(text).matches()) {
            throw invalid(
                    text, "is not a transaction id", "Format the cell as text, and enter its 64 hexadecimal digits");
        }
        return text.toLowerCase(Locale.ROOT);
    }

    /** With all decimals, because a number with three could be taken for thousands. */
    String format(long amount) {
        return amount == 0 ? "0" : unit.format(amount);
    }

    long signedAmount(String text) {
        try {
            return unit.toBaseUnits(coins(text, usesDecimalComma));
        } catch (ArithmeticException e) {
            throw invalid(
                    text,
                    "is too large, or has more than " + unit.decimals() + " decimals",
                    "Write it in " + CoinUnit.symbolOf(ticker) + ", and round the result of a formula with ROUND");
        }
    }

    long amount(String text) {
        long amount = signedAmount(text);
        if (amount < 0) {
            throw invalid(text, "is negative", "Only a correction can be. Write it without the sign");
        }
        return amount;
    }

    BigDecimal coins(String text, boolean withDecimalComma) {
        WrittenValue value = WrittenValue.parse(text, withDecimalComma, "0.25");
        if (!value.unit().isEmpty() && !WrittenValue.namesCoins(value.unit(), ticker)) {
            throw invalid(text, "is not an amount in " + CoinUnit.symbolOf(ticker), "Write it in coins, such as 0.25");
        }
        return value.number();
    }

    /** Returns whether the text is this amount as some spreadsheet may have saved it. */
    boolean shows(String text, long amount) {
        return text.equals(format(amount))
                || shows(text, amount, usesDecimalComma)
                || shows(text, amount, !usesDecimalComma);
    }

    private boolean shows(String text, long amount, boolean withDecimalComma) {
        BigDecimal written;
        try {
            written = text.isEmpty() ? BigDecimal.ZERO : coins(text, withDecimalComma);
        } catch (ConfigurationException notANumber) {
            return false;
        }
        BigDecimal exact = BigDecimal.valueOf(amount, unit.decimals());
        BigDecimal tolerance = exact.abs().max(SMALLEST_MAGNITUDE).multiply(DISPLAY_ERROR);
        int decimals = Math.min(written.scale(), unit.decimals());
        return written.subtract(exact).abs().compareTo(tolerance) <= 0
                && written.setScale(decimals, RoundingMode.HALF_UP)
                                .compareTo(exact.setScale(decimals, RoundingMode.HALF_UP))
                        == 0;
    }
}
