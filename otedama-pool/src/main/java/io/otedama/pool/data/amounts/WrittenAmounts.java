package io.otedama.pool.data.amounts;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.gateway.csv.WrittenValue;
import io.otedama.internal.WrittenDecimals;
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
                .filter(unit -> !WrittenValue.namesCoins(unit, ticker))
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
        return "Write amounts in " + CoinUnit.symbolOf(ticker);
    }

    /** Returns what a bare number counts, for a remedy. */
    public String describeUnit() {
        return CoinUnit.legendOf(ticker)
                .map(legend -> CoinUnit.symbolOf(ticker) + " (" + legend + ")")
                .orElse("coins");
    }

    /** Parses a number of coins into base units. Returns a negative value if it is not a valid amount. */
    public long baseUnits(String number, boolean usesDecimalComma) {
        try {
            return WrittenDecimals.decimal(number, usesDecimalComma)
                    .map(unit::toBaseUnits)
                    .orElse(-1L);
        } catch (ArithmeticException e) {
            return -1;
        }
    }

    /** Removes this coin's symbol from the end of an argument in which a bare number means coins too. */
    public String withoutTicker(String argument) {
        return argument.strip().replaceFirst("(?i)(?<=\\d)\\h*" + Pattern.quote(CoinUnit.symbolOf(ticker)) + "$", "");
    }
}
