package io.otedama.pool.data.amounts;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Parses coin amounts as spreadsheets and wallets write them: with a decimal point or comma, thousands separators, an
 * exponent, a currency sign or a ticker.
 */
public final class WrittenAmounts {
    private static final String NUMBER = "-?\\.?\\d(?:[\\d.,' ]{0,40}\\d)?(?:E[-+]?\\d{1,2})?";
    private static final String OTHER_UNITS = "sats?|(?:sa|li)toshis?|bits|USDT?|EUR|GBP|JPY|CHF|CNY";

    private static final Pattern WITH_POINT = withMarks("\\.", ",");
    private static final Pattern WITH_COMMA = withMarks(",", "\\.");

    /** Matches numbers such as 1,500, whose separator marks thousands in one locale and decimals in another. */
    private static final Pattern THOUSANDS_OR_DECIMALS = Pattern.compile("[1-9]\\d{0,2}[.,]\\d{3}");

    private final String ticker;
    private final CoinUnit unit;
    private final Pattern units;
    private final Pattern amount;

    /** @param ticker the ticker of the coin that was paid */
    public WrittenAmounts(String ticker) {
        this.ticker = ticker;
        this.unit = CoinUnit.ofTicker(ticker);
        String tickers = Network.known().stream()
                .map(chain -> Pattern.quote(chain.rules().ticker()))
                .collect(Collectors.joining("|"));
        String unit = "[mu\u03bc]?(?:" + tickers + ")|" + OTHER_UNITS;
        String sign = "(?:[\\p{Sc}\u0141\u00d0]|" + unit + ")?";
        this.units = Pattern.compile("(?i)(?<!\\p{L})(?:" + unit + ")(?!\\p{L})");
        this.amount = Pattern.compile("(?i)" + sign + " *(" + NUMBER + ") *" + sign);
    }

    private static Pattern withMarks(String mark, String thousands) {
        return Pattern.compile("(?i)(\\d*|[1-9]\\d{0,2}(?:[" + thousands + "' ]\\d{3})+)(?:" + mark + "(\\d+))?(E.*)?");
    }

    /** Returns the number in a cell that contains only a number and, optionally, a unit. */
    Optional<String> number(String cell) {
        Matcher matcher = amount.matcher(cell);
        return matcher.matches() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    boolean isUnit(String cell) {
        return units.matcher(cell).matches();
    }

    /** Returns the first unit in the text that is not the coin that was paid. */
    Optional<String> otherUnit(String text) {
        return units.matcher(text)
                .results()
                .map(MatchResult::group)
                .filter(unit -> !ticker.equalsIgnoreCase(unit))
                .findFirst();
    }

    String format(long baseUnits) {
        return unit.format(baseUnits);
    }

    /** Describes the amounts that {@link #baseUnits} accepts. */
    String describeValidAmount() {
        return "amount above zero with at most " + unit.decimals() + " decimals";
    }

    /** Returns the remedy for an amount in another unit. */
    String unitRemedy() {
        return "Write amounts in " + ticker;
    }

    /** Returns whether a number is valid only with a decimal comma. */
    public static boolean hasDecimalComma(String number) {
        return !WITH_POINT.matcher(number).matches()
                && WITH_COMMA.matcher(number).matches();
    }

    /**
     * Returns whether the number's separator could mark either thousands or decimals.
     *
     * @param usesDecimalComma whether the list uses decimal commas; otherwise a decimal point is assumed, as in all
     *     of the pool's output
     */
    public static boolean isAmbiguous(String number, boolean usesDecimalComma) {
        return THOUSANDS_OR_DECIMALS.matcher(number).matches() && (usesDecimalComma != number.contains(","));
    }

    /** Parses a number of coins into base units. Returns a negative value if it is not a valid amount. */
    public long baseUnits(String number, boolean usesDecimalComma) {
        try {
            return decimal(number, usesDecimalComma).map(unit::toBaseUnits).orElse(-1L);
        } catch (ArithmeticException e) {
            return -1;
        }
    }

    /** Parses a number without a sign or a unit; empty if it is not valid. */
    public static Optional<BigDecimal> decimal(String number, boolean usesDecimalComma) {
        Matcher comma = WITH_COMMA.matcher(number);
        Matcher parts = usesDecimalComma && comma.matches() ? comma : WITH_POINT.matcher(number);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String plain = parts.group(1).replaceAll("\\D", "")
                + (parts.group(2) == null ? "" : "." + parts.group(2))
                + (parts.group(3) == null ? "" : parts.group(3));
        try {
            return Optional.of(new BigDecimal(plain));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }
}
