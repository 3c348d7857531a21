package io.otedama.internal;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import java.util.ArrayList;
import java.util.List;

/** Collects configuration errors so that one exception can report them all. Not thread-safe. */
public final class ConfigChecks {
    private final String prefix;
    private final List<ConfigProblem> problems = new ArrayList<>();

    /** @param prefix prepended to every key, such as {@code stratum.limits.} */
    public ConfigChecks(String prefix) {
        this.prefix = prefix;
    }

    /**
     * Fails fast, for input whose validation stops at the first error. The message is always evaluated, so use a
     * constant on hot paths.
     *
     * @throws IllegalArgumentException with {@code message} if the condition is false
     */
    public static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }

    public ConfigChecks require(boolean condition, String key, String problem, String remedy) {
        if (!condition) {
            problems.add(new ConfigProblem(prefix + key, problem, remedy));
        }
        return this;
    }

    public ConfigChecks range(String key, long value, long min, long max) {
        return require(value >= min && value <= max, key, "is " + value, "Use " + min + " to " + max);
    }

    /**
     * Limits the size of a list.
     *
     * @param elements what the list holds, in the plural
     */
    public ConfigChecks maxSize(String key, int size, int max, String elements) {
        return require(size <= max, key, "lists " + size + " " + elements, "List at most " + max);
    }

    public ConfigChecks atLeast(String key, long value, long min) {
        return require(value >= min, key, "is " + value, "Use at least " + min);
    }

    public ConfigChecks powerOfTwo(String key, int value, int min, int max) {
        boolean condition = Integer.bitCount(value) == 1 && value >= min && value <= max;
        return require(condition, key, "is " + value, "Use a power of two from " + min + " to " + max);
    }

    public ConfigChecks add(String key, String problem, String remedy) {
        return require(false, key, problem, remedy);
    }

    /** Adds the errors of another check, without prefixing their keys. */
    public ConfigChecks addAll(List<ConfigProblem> others) {
        problems.addAll(others);
        return this;
    }

    /** Returns a copy of the errors, in the order in which they were found. */
    public List<ConfigProblem> problems() {
        return new ArrayList<>(problems);
    }

    /** @throws ConfigurationException listing every error */
    public void throwIfAny() {
        if (!problems.isEmpty()) {
            throw new ConfigurationException(problems);
        }
    }
}
