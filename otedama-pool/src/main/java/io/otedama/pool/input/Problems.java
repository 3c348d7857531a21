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
    private final Set<ConfigProblem> found = new LinkedHashSet<>();
    private final UnaryOperator<String> keyNames;

    /**
     * @param keyNames how the user wrote a key: {@code address} or {@code --address}
     */
    public Problems(UnaryOperator<String> keyNames) {
        this.keyNames = keyNames;
    }

    /** A key as the user wrote it. */
    public String written(String key) {
        return keyNames.apply(key);
    }

    public void add(String key, String problem, String remedy) {
        found.add(new ConfigProblem(written(key), problem, remedy));
    }

    /** Takes over another's mistakes under the keys of the settings. */
    public void addAll(ConfigurationException wrong, UnaryOperator<String> toKey) {
        wrong.problems().forEach(p -> add(toKey.apply(p.key()), p.problem(), p.remedy()));
    }

    /** Takes over another's mistakes, but for keys that have one already: a value that could not be read is not missing as well. */
    public void addFurther(List<ConfigProblem> others) {
        Set<String> told = found.stream().map(ConfigProblem::key).collect(Collectors.toSet());
        others.stream()
                .filter(p -> !told.contains(written(p.key())))
                .forEach(p -> add(p.key(), p.problem(), p.remedy()));
    }

    /** What {@code maker} makes, or null after having noted its mistakes. */
    public <T> @Nullable T attempt(UnaryOperator<String> toKey, Supplier<T> maker) {
        try {
            return maker.get();
        } catch (ConfigurationException e) {
            addAll(e, toKey);
            return null;
        }
    }

    /** Notes why a step fails that the pool will have to take. */
    public void tryOut(String key, Runnable step, String remedy) {
        try {
            step.run();
        } catch (PoolException e) {
            add(key, String.valueOf(e.getMessage()), remedy);
        }
    }

    public boolean isEmpty() {
        return found.isEmpty();
    }

    public List<ConfigProblem> list() {
        return List.copyOf(found);
    }

    /**
     * @throws ConfigurationException listing every error, when there is any
     */
    public void throwIfAny() {
        if (!found.isEmpty()) {
            throw new ConfigurationException(list());
        }
    }

    /** The same mistakes under the keys that the user knows. */
    public static ConfigurationException renamed(ConfigurationException wrong, UnaryOperator<String> names) {
        return new ConfigurationException(wrong.problems().stream()
                .map(p -> new ConfigProblem(names.apply(p.key()), p.problem(), p.remedy()))
                .toList());
    }
}
