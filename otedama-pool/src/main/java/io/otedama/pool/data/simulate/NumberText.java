package io.otedama.pool.data.simulate;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.pool.data.simulate.Document.Cell;
import io.otedama.simulator.Estimate;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.function.DoubleFunction;

/** Formats the numbers of a report. */
record NumberText(CoinUnit unit, String symbol) {
    private static final MathContext THREE_DIGITS = new MathContext(3);
    private static final double SI_STEP = 1_000;

    static NumberText of(String chain) {
        Optional<Network> network = Network.named(chain);
        return new NumberText(
                CoinUnit.of(network), network.map(CoinUnit::symbolOf).orElse("coins"));
    }

    double toCoins(double baseUnits) {
        return baseUnits / StrictMath.pow(10, unit.decimals());
    }

    /** Returns coins with three decimals, or as many as it takes to show a thousandth of {@code typicalBaseUnits}. */
    DoubleFunction<String> coins(double typicalBaseUnits) {
        int magnitude = (int) Math.floor(StrictMath.log10(Math.max(toCoins(typicalBaseUnits), toCoins(1))));
        int decimals = Math.max(0, Math.min(unit.decimals(), 3 - magnitude));
        return baseUnits -> fixed(toCoins(baseUnits), decimals);
    }

    static String percent(double fraction) {
        return fixed(fraction * 100, 1);
    }

    static String fixed(double value, int decimals) {
        return BigDecimal.valueOf(value)
                .setScale(decimals, RoundingMode.HALF_UP)
                .toPlainString();
    }

    /** Rounds to three significant digits, but keeps all digits of a whole number. */
    static String significant(double value) {
        return Math.abs(value) >= 100
                ? fixed(value, 0)
                : BigDecimal.valueOf(value)
                        .round(THREE_DIGITS)
                        .stripTrailingZeros()
                        .toPlainString();
    }

    /** Returns a value with an SI prefix, such as {@code 50 PH/s}. */
    static String withPrefix(double value, String unitName) {
        double scaled = BigDecimal.valueOf(value).round(THREE_DIGITS).doubleValue();
        int steps = 0;
        for (; scaled >= SI_STEP && steps < WrittenQuantities.SI_PREFIXES.length(); steps++) {
            scaled /= SI_STEP;
        }
        return significant(scaled) + " " + (steps == 0 ? "" : WrittenQuantities.SI_PREFIXES.charAt(steps - 1))
                + unitName;
    }

    /** @param ifInfinite the text for a value that is infinite even at the lower limit */
    static Cell cell(Estimate estimate, DoubleFunction<String> format, String ifInfinite) {
        if (Double.isInfinite(estimate.value())) {
            if (estimate.low() <= 0) {
                return Cell.of("?");
            }
            return Cell.of(Double.isFinite(estimate.low()) ? "over " + format.apply(estimate.low()) : ifInfinite);
        }
        String value = format.apply(estimate.value());
        String low = Double.isFinite(estimate.low()) ? format.apply(estimate.low()) : "?";
        String high = Double.isFinite(estimate.high()) ? format.apply(estimate.high()) : "?";
        return new Cell(value, low.equals(high) ? "" : "[" + low + ", " + high + "]");
    }

    static Cell cell(Estimate estimate, DoubleFunction<String> format) {
        return cell(estimate, format, "?");
    }

    static Cell gain(Estimate gain) {
        if (Double.isInfinite(gain.high())) {
            return Cell.of("?");
        }
        Cell cell = cell(gain, NumberText::percent);
        return gain.includes(0) ? new Cell("not shown", cell.interval()) : cell;
    }
}
