package io.otedama.pool.input;

import io.otedama.chain.CoinUnit;
import io.otedama.chain.Network;
import io.otedama.family.CoinFamilies;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A setting that should be a whole number or a duration. Each conversion returns the default if the setting is absent,
 * or after recording why it is invalid.
 *
 * @param text null if the setting is absent
 */
record NumberValue(String key, @Nullable String text, long defaultValue, Problems problems) {
    private static final String BASE_UNITS = "base units in ";

    int asInt() {
        return Math.toIntExact(whole(Integer.MAX_VALUE, ""));
    }

    long asBaseUnits() {
        return whole(Long.MAX_VALUE, BASE_UNITS);
    }

    long asSeconds() {
        return time(ChronoUnit.SECONDS, "seconds in ");
    }

    int asMillis() {
        return Math.toIntExact(time(ChronoUnit.MILLIS, ""));
    }

    /** @param unitWords what the remedy says before "digits" */
    private long whole(long max, String unitWords) {
        if (text == null) {
            return defaultValue;
        }
        Long number = WrittenNumber.parseInteger(text);
        if (number == null) {
            String scale = unitWords.equals(BASE_UNITS) && looksLikeCoins(text) ? ". " + describeScale() : "";
            return invalid(
                    "is not a whole number", "Write " + unitWords + "digits alone, such as " + defaultValue + scale);
        }
        return Math.abs(number) > max ? invalid("is too large a number", "Use at most " + max) : number;
    }

    private long time(ChronoUnit unit, String unitWords) {
        if (text == null || WrittenNumber.parseInteger(text) != null) {
            return whole(Integer.MAX_VALUE, unitWords);
        }
        Duration duration = WrittenDuration.parse(text);
        if (duration == null || duration.isNegative()) {
            return invalid(
                    "is not a whole number or a duration",
                    "Write " + unitWords + "digits alone, such as " + defaultValue
                            + ", or a duration such as 30s, 5m or 1h");
        }
        Duration step = unit.getDuration();
        String units = unit == ChronoUnit.MILLIS ? "milliseconds" : "seconds";
        if (duration.compareTo(step.multipliedBy(Integer.MAX_VALUE)) > 0) {
            return invalid("is too long a duration", "Use at most " + Integer.MAX_VALUE + " " + units);
        }
        if (!duration.truncatedTo(unit).equals(duration)) {
            return invalid("is not a whole number of " + units, "Round it to " + units);
        }
        return duration.dividedBy(step);
    }

    private long invalid(String problem, String remedy) {
        problems.add(key, problem, remedy);
        return defaultValue;
    }

    /**
     * Returns whether a text that is not a whole number looks like an amount in coins, such as {@code 0,5} or {@code 1
     * XMR}.
     */
    private static boolean looksLikeCoins(String text) {
        return text.chars().anyMatch(Character::isDigit);
    }

    /**
     * Explains how many base units make one coin. It lists every coin whose unit differs from Bitcoin's, because the
     * pool's chain may be known only once a node has responded.
     */
    static String describeScale() {
        CoinFamilies.load();
        return "One coin is " + oneCoin(CoinUnit.BITCOIN) + " base units"
                + Network.known().stream()
                        .filter(chain -> !CoinUnit.of(chain).equals(CoinUnit.BITCOIN))
                        .map(chain -> "; one " + chain.rules().ticker() + " is " + oneCoin(CoinUnit.of(chain)))
                        .distinct()
                        .collect(Collectors.joining());
    }

    private static long oneCoin(CoinUnit unit) {
        return unit.toBaseUnits(BigDecimal.ONE);
    }
}
