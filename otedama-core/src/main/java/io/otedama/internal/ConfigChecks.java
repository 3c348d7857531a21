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
    public static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    public ConfigChecks require(boolean holds, String key, String problem, String remedy) {
        if (!holds) {
            problems.add(new ConfigProblem(prefix + key, problem, remedy));
        }
        return this;
    }

    public ConfigChecks range(String key, long value, long least, long most) {
        return require(value >= least && value <= most, key, "is " + value, "Use " + least + " to " + most);
    }

    /**
     * Limits the size of a list.
     *
     * @param elements what the list holds, in the plural
     */
    public ConfigChecks maxSize(String key, int size, int most, String elements) {
        return require(size <= most, key, "lists " + size + " " + elements, "List at most " + most);
    }

    public ConfigChecks atLeast(String key, long value, long least) {
        return require(value >= least, key, "is " + value, "Use at least " + least);
    }

    public ConfigChecks powerOfTwo(String key, int value, int least, int most) {
        boolean holds = Integer.bitCount(value) == 1 && value >= least && value <= most;
        return require(holds, key, "is " + value, "Use a power of two from " + least + " to " + most);
    }

    public ConfigChecks add(String key, String problem, String remedy) {
        return require(false, key, problem, remedy);
    }

    /** Adds the errors of another check, without prefixing their keys. */
    public ConfigChecks addAll(List<ConfigProblem> found) {
        problems.addAll(found);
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
