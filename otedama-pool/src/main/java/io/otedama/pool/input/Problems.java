package io.otedama.pool.input;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.error.PoolException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Collects configuration errors without duplicates, so that the user can fix them all in one go. Each is recorded
 * under its key as the user wrote it: a file key, an option or a variable. Not thread-safe.
 */
public final class Problems {
    private final Set<ConfigProblem> problems = new LinkedHashSet<>();
    private final UnaryOperator<String> keyNames;

    /**
     * @param keyNames maps a key to the form in which the user wrote it, such as {@code address} or {@code --address}
     */
    public Problems(UnaryOperator<String> keyNames) {
        this.keyNames = keyNames;
    }

    /** Returns a key as the user wrote it. */
    public String displayKey(String key) {
        return keyNames.apply(key);
    }

    public void add(String key, String problem, String remedy) {
        problems.add(new ConfigProblem(displayKey(key), problem, remedy));
    }

    /** Adds the problems of an exception, with their keys mapped to settings keys. */
    public void addAll(ConfigurationException exception, UnaryOperator<String> toKey) {
        exception.problems().forEach(p -> add(toKey.apply(p.key()), p.problem(), p.remedy()));
    }

    /**
     * Adds problems, except for keys that already have one, so that an unreadable value is not also reported as
     * missing.
     */
    public void addForNewKeys(List<ConfigProblem> others) {
        Set<String> reportedKeys = problems.stream().map(ConfigProblem::key).collect(Collectors.toSet());
        others.stream()
                .filter(p -> !reportedKeys.contains(displayKey(p.key())))
                .forEach(p -> add(p.key(), p.problem(), p.remedy()));
    }

    /** Returns the supplier's result, or null after recording its configuration problems. */
    public <T> @Nullable T attempt(UnaryOperator<String> toKey, Supplier<T> supplier) {
        try {
            return supplier.get();
        } catch (ConfigurationException e) {
            addAll(e, toKey);
            return null;
        }
    }

    /** Runs a step that the pool will need later, and records its failure as a problem. */
    public void tryStep(String key, Runnable step, String remedy) {
        try {
            step.run();
        } catch (PoolException e) {
            add(key, String.valueOf(e.getMessage()), remedy);
        }
    }

    public boolean isEmpty() {
        return problems.isEmpty();
    }

    public List<ConfigProblem> list() {
        return List.copyOf(problems);
    }

    /**
     * Throws if any problem was recorded.
     *
     * @throws ConfigurationException listing every error
     */
    public void throwIfAny() {
        if (!problems.isEmpty()) {
            throw new ConfigurationException(list());
        }
    }

    /** Returns an exception with the same problems under the keys that the user knows. */
    public static ConfigurationException renamed(ConfigurationException exception, UnaryOperator<String> names) {
        return new ConfigurationException(exception.problems().stream()
                .map(p -> new ConfigProblem(names.apply(p.key()), p.problem(), p.remedy()))
                .toList());
    }
}
