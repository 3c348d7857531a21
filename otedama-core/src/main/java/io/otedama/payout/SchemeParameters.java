package io.otedama.payout;

import io.otedama.chain.Amount;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.ConfigChecks;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The {@code key=value} parameters that follow a scheme's name in the settings. Each getter reads one key and collects
 * any problem with it; {@link #finish()} then reports all problems and all unknown keys together. Not thread-safe.
 */
public final class SchemeParameters {
    /** The journal stores only ASCII characters. */
    private static final int MAX_ASCII = 127;

    private static final String DEPOSIT = "reserve";

    private final TreeMap<String, String> given;
    private final TreeMap<String, String> unread;
    private final TreeMap<String, String> effective = new TreeMap<>();
    private final List<String> supportedKeys = new ArrayList<>();
    private final ConfigChecks checks;
    private boolean hasDeposit;

    /**
     * Creates the parameters of one scheme.
     *
     * @param scheme the scheme's name, for messages
     * @param given the values by key
     */
    public SchemeParameters(String scheme, Map<String, String> given) {
        this.checks = new ConfigChecks("payout." + scheme + ".");
        this.given = new TreeMap<>(given);
        this.unread = new TreeMap<>(given);
    }

    /** Reads a decimal number from {@code min} to {@code max}. */
    public BigDecimal decimal(String key, String defaultValue, String min, String max) {
        return number(key, defaultValue, BigDecimal::new, "a number", min, max);
    }

    /** Reads an integer from {@code min} to {@code max}. */
    public long whole(String key, long defaultValue, long min, long max) {
        Function<String, BigDecimal> parser = text -> BigDecimal.valueOf(Long.parseLong(text));
        return number(
                        key,
                        Long.toString(defaultValue),
                        parser,
                        "a whole number",
                        Long.toString(min),
                        Long.toString(max))
                .longValue();
    }

    /**
     * Reads the parameter {@code reserve}: the operator's {@linkplain PayoutBook#deposit() deposit} in base units, by
     * default 0. Changing it keeps the window of a hybrid scheme.
     */
    public long deposit() {
        hasDeposit = true;
        return whole(DEPOSIT, 0, 0, Amount.MAX_UNITS);
    }

    /** Reads basis points from 0 to {@code max}, which may also be written as a percentage. */
    public int basisPoints(String key, int defaultValue, int max) {
        String text = take(key, Integer.toString(defaultValue));
        OptionalInt value = PayoutTerms.parseBasisPoints(text, max);
        if (value.isEmpty()) {
            addProblem(key, text, "0% to " + max / 100 + "%, as a percentage or in basis points");
        }
        effective.put(key, Integer.toString(value.orElse(defaultValue)));
        return value.orElse(defaultValue);
    }

    private BigDecimal number(
            String key, String defaultValue, Function<String, BigDecimal> parser, String kind, String min, String max) {
        String text = take(key, defaultValue);
        try {
            BigDecimal value = parser.apply(text);
            if (value.compareTo(new BigDecimal(min)) >= 0 && value.compareTo(new BigDecimal(max)) <= 0) {
                effective.put(key, value.stripTrailingZeros().toPlainString());
                return value;
            }
        } catch (NumberFormatException e) {
            // Reported below, like a number that is out of range.
        }
        addProblem(key, text, kind + " from " + min + " to " + max);
        return new BigDecimal(defaultValue);
    }

    /** Reads one of several words; the first is the default. */
    public String choice(String key, String... words) {
        String text = take(key, words[0]);
        if (List.of(words).contains(text)) {
            effective.put(key, text);
            return text;
        }
        addProblem(key, text, "one of " + String.join(", ", words));
        return words[0];
    }

    /**
     * Like {@link #choice}, for a parameter that affects how blocks are paid and not how shares count. Changing it
     * keeps the scheme's state.
     */
    public String blockChoice(String key, String... words) {
        String text = choice(key, words);
        effective.remove(key);
        return text;
    }

    private String take(String key, String defaultValue) {
        supportedKeys.add(key);
        String text = unread.remove(key);
        // Java's number parsers would also accept non-ASCII digits.
        if (text != null && text.chars().anyMatch(c -> c > MAX_ASCII)) {
            addProblem(key, text, "plain ASCII letters and digits");
            return defaultValue;
        }
        return text == null ? defaultValue : text;
    }

    private void addProblem(String key, String text, String expected) {
        checks.add(key, "is \"" + text + "\"", "Give " + expected + ", or leave it out");
    }

    /**
     * Reports all problems and unknown keys. Call it after reading every supported key.
     *
     * @throws ConfigurationException listing every error
     */
    public void finish() {
        for (String key : unread.keySet()) {
            String choices = String.join(", ", supportedKeys) + (supportedKeys.isEmpty() ? "" : ", ");
            checks.add(
                    key,
                    "is not a parameter of this scheme",
                    "Remove it; the scheme accepts " + choices + PayoutTerms.COMMON_KEYS);
        }
        checks.throwIfAny();
    }

    /** Returns the parameters, except those of {@link #blockChoice}, in canonical form and with defaults filled in. */
    Map<String, String> effectiveParameters() {
        return effective;
    }

    /** Returns whether the scheme has read {@code reserve}, through any getter. */
    boolean supportsReserve() {
        return supportedKeys.contains(DEPOSIT);
    }

    /** Returns the effective parameters, except the one that {@link #deposit} has read. */
    Map<String, String> withoutDeposit() {
        Map<String, String> counting = new TreeMap<>(effective);
        if (hasDeposit) {
            counting.remove(DEPOSIT);
        }
        return counting;
    }

    /** Returns the parameters as the journal stores them: {@code key=value,key=value}, sorted by key. */
    public String canonicalText() {
        return given.entrySet().stream()
                .map(e -> e.getKey() + "=" + e.getValue())
                .collect(Collectors.joining(","));
    }
}
