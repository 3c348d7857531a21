package io.otedama.pool.data.simulate;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.error.ConfigurationException;
import io.otedama.gateway.csv.WrittenValue;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the numbers of a simulation as people and spreadsheets write them, with or without a unit. Every method throws a
 * {@link ConfigurationException} without a key for a text that it cannot read.
 */
final class WrittenQuantities {
    static final String SI_PREFIXES = "kMGTPEZ";

    private static final Pattern HASHRATE_UNIT =
            Pattern.compile("(?i)([" + SI_PREFIXES + "]?) ?(?:h(?:ash(?:es)?)?(?:/?s|ps)?)?");
    private static final Pattern PREFIX_ALONE = Pattern.compile("(?i)([" + SI_PREFIXES + "]?)");
    private static final Pattern AMOUNT_START = Pattern.compile("[-+]?[.,]?\\d[\\d.,_ ]*(?i:e[-+]?\\d+)?[ a-zA-Z%]*");
    private static final int DIGITS_PER_PREFIX = 3;

    private WrittenQuantities() {}

    /**
     * A number and what follows it.
     *
     * @param unit empty if there is none
     */
    record Quantity(String text, BigDecimal number, String unit) {
        /** @param defaultUnit the unit of a number without one, such as that in a column's heading */
        Quantity orIn(String defaultUnit) {
            return unit.isEmpty() ? new Quantity(text, number, defaultUnit) : this;
        }

        double hashrate() {
            return scaled(HASHRATE_UNIT, "is not a hashrate", "Write a number and a unit, such as 200T or 50 PH/s");
        }

        private double scaled(Pattern units, String problem, String remedy) {
            Matcher matcher = units.matcher(unit);
            if (!matcher.matches()) {
                throw invalid(text, problem, remedy);
            }
            String prefix = matcher.group(1).toUpperCase(Locale.ROOT);
            int steps =
                    prefix.isEmpty() ? 0 : SI_PREFIXES.toUpperCase(Locale.ROOT).indexOf(prefix) + 1;
            return number.scaleByPowerOfTen(DIGITS_PER_PREFIX * steps).doubleValue();
        }

        /** Returns base units. A spreadsheet's averages have more decimals than the coin, so they are rounded. */
        long coins(Network chain) {
            String ticker = chain.rules().ticker();
            if ((!unit.isEmpty() && !WrittenValue.namesCoins(unit, ticker)) || number.signum() < 0) {
                throw invalid(
                        text, "is not an amount of " + CoinUnit.symbolOf(chain), "Write it in coins, such as 0.05");
            }
            CoinUnit coin = CoinUnit.of(chain);
            try {
                return coin.toBaseUnits(number.setScale(coin.decimals(), RoundingMode.HALF_UP));
            } catch (ArithmeticException e) {
                throw invalid(text, "is too large", "Write it in coins, such as 0.05");
            }
        }
    }

    /**
     * Splits a text into its number and its unit.
     *
     * @param usesDecimalComma whether other numbers from the same source have a decimal comma
     * @param example a valid text, for the error message
     */
    static Quantity parse(String text, boolean usesDecimalComma, String example) {
        WrittenValue value = WrittenValue.parse(text, usesDecimalComma, example);
        return new Quantity(text, value.number(), value.unit());
    }

    static double hashrate(String text) {
        return parse(text, false, "50P or 50 PH/s").hashrate();
    }

    static double difficulty(String text) {
        return parse(text, false, "150T or 1.5e14")
                .scaled(PREFIX_ALONE, "is not a difficulty", "Write it like 150T or 1.5e14");
    }

    static long coins(String text, Network chain) {
        return parse(text, false, "0.05").coins(chain);
    }

    /** Returns a fraction. The sign is required, because 0.5 could mean half a percent or a half. */
    static double percentage(String text) {
        Quantity quantity = parse(text, false, "2%");
        if (!quantity.unit().equals("%")
                && !(quantity.unit().isEmpty() && quantity.number().signum() == 0)) {
            throw invalid(text, "is not a percentage", "Write it with a percent sign, such as 2%");
        }
        return quantity.number().movePointLeft(2).doubleValue();
    }

    /** Returns whether a text is meant as an amount rather than as the name of a file. */
    static boolean looksLikeAmount(String text) {
        return AMOUNT_START.matcher(text.strip()).matches();
    }

    static ConfigurationException invalid(String text, String problem, String remedy) {
        return WrittenValue.invalid(text, problem, remedy);
    }
}
