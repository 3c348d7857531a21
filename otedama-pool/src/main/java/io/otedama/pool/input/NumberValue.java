package io.otedama.pool.input;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * A setting that should be a whole number or a duration. Each conversion returns the default if the setting is absent,
 * or after recording why it is invalid.
 *
 * @param text null if the setting is absent
 */
record NumberValue(String key, @Nullable String text, long defaultValue, Problems problems) {
    int asInt() {
        return Math.toIntExact(whole(Integer.MAX_VALUE, ""));
    }

    long asLong() {
        return whole(Long.MAX_VALUE, "");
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
            return invalid("is not a whole number", "Write " + unitWords + "digits alone, such as " + defaultValue);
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
}
