package io.otedama.pool.input;

import io.otedama.chain.SavedText;
import io.otedama.error.ConfigurationException;
import io.otedama.error.NearestKey;
import io.otedama.internal.BoundedFile;
import io.otedama.internal.OptionalLibrary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads settings from environment variables, as containers supply them. {@code OTEDAMA_PAYMENTS_MAXFEE} or {@code
 * OTEDAMA_PAYMENTS_MAX_FEE} sets {@code payments.maxFee}, and {@code OTEDAMA_PAYMENTS_MAXFEE_FILE} names a file that
 * contains the value. Not thread-safe.
 */
public final class EnvironmentSettings {
    private static final String PREFIX = "OTEDAMA_";
    private static final String FILE_SUFFIX = "_FILE";

    /**
     * The value prefix of the variables, such as {@code OTEDAMA_PORT}, that Kubernetes injects into containers for a
     * service.
     */
    private static final String KUBERNETES_VALUE_PREFIX = "tcp://";

    private final Map<String, String> variables = new TreeMap<>();
    private final Map<String, Optional<Text>> values = new HashMap<>();
    private final Set<String> keys = new TreeSet<>();
    private final Set<String> overriddenKeys;
    private final Set<Path> inputFiles = new TreeSet<>();

    private @Nullable Problems lastProblems;

    /**
     * A single-line value, which may be a comma-separated list.
     *
     * @param expandsReferences whether references to variables are expanded in it; a variable's own value is taken literally
     */
    record Text(String value, boolean expandsReferences) {
        Text piece(String piece) {
            return new Text(piece, expandsReferences);
        }

        @Override
        public String toString() {
            return value;
        }
    }

    /**
     * @param environment the variables; an empty one counts as unset, because tools such as Docker Compose pass unset
     *     variables that way
     * @param overriddenKeys keys that options or the application have set; no variable overrides them
     */
    public EnvironmentSettings(Map<String, String> environment, Set<String> overriddenKeys) {
        environment.forEach((name, value) -> {
            if (name.startsWith(PREFIX) && !value.isBlank()) {
                variables.put(name, value);
            }
        });
        this.overriddenKeys = Set.copyOf(overriddenKeys);
    }

    /**
     * Creates a section whose keys can also be set by environment variables. An error in such a variable is reported
     * under its name.
     *
     * @param overriddenKeys root keys that no variable overrides
     * @param names maps any other key to the form in which the user wrote it
     */
    public static Section section(
            String path,
            Map<?, ?> values,
            Map<String, String> variables,
            Set<String> overriddenKeys,
            UnaryOperator<String> names) {
        EnvironmentSettings settings = new EnvironmentSettings(variables, overriddenKeys);
        Problems problems = new Problems(key -> settings.sourceOf(key).orElse(names.apply(key)));
        return new Section(path, values, problems, new EnvironmentText(variables::get).with(settings));
    }

    /**
     * Returns the variable name for a key. In a list of sections only the first entry has variables, because most lists
     * have just one.
     */
    public static String name(String key) {
        return PREFIX + key.toUpperCase(Locale.ROOT).replace("[0].", "_").replace('.', '_');
    }

    /**
     * Like {@link #name}, but returns the spelling with underscores between the words of the key if only that variable
     * is set.
     */
    private String effectiveName(String key) {
        if (variables.isEmpty()) { // Otherwise the other spelling takes a third of the time to read the settings.
            return name(key);
        }
        String withUnderscores = name(key.replaceAll("(?<=[a-z0-9])(?=[A-Z])", "_"));
        return isSet(withUnderscores) && !isSet(name(key)) ? withUnderscores : name(key);
    }

    private boolean isSet(String name) {
        return variables.containsKey(name) || variables.containsKey(name + FILE_SUFFIX);
    }

    private boolean isOverridden(String key) {
        return overriddenKeys.stream().anyMatch(other -> isWithin(key, other) || isWithin(other, key));
    }

    private static boolean isWithin(String key, String section) {
        return key.equals(section) || key.startsWith(section + ".") || key.startsWith(section + "[");
    }

    /** Returns whether a variable sets this key or a key below it. */
    public boolean has(String key) {
        String name = effectiveName(key);
        return !isOverridden(key)
                && variables.keySet().stream().anyMatch(variable -> (variable + "_").startsWith(name + "_"));
    }

    /**
     * Returns the value of a key's variable; null if it is not set or cannot be read. The latter is recorded as a
     * problem.
     */
    @Nullable
    Text value(String key, Problems problems) {
        String name = effectiveName(key);
        keys.add(name);
        // An earlier pass over the settings may have ignored its problems, so each one tries a failed variable again.
        if (!problems.equals(lastProblems)) {
            lastProblems = problems;
            values.values().removeIf(Optional::isEmpty);
        }
        return isOverridden(key)
                ? null
                : values.computeIfAbsent(name, unread -> Optional.ofNullable(read(name, problems)))
                        .orElse(null);
    }

    private @Nullable Text read(String name, Problems problems) {
        String value = variables.get(name);
        String file = variables.get(name + FILE_SUFFIX);
        if (value != null && file != null) {
            problems.add(name, "cannot be combined with " + name + FILE_SUFFIX, "Unset one of the two");
            return null;
        }
        if (file != null) {
            try {
                value = EnvironmentText.withoutLineEnd(SavedText.decode(BoundedFile.readConfig(Path.of(file))));
                inputFiles.add(Path.of(file));
            } catch (ConfigurationException e) {
                e.problems().forEach(p -> problems.add(name + FILE_SUFFIX, file + " " + p.problem(), p.remedy()));
                return null;
            } catch (IOException | RuntimeException e) {
                problems.add(
                        name + FILE_SUFFIX,
                        file + " cannot be read",
                        "Name a readable UTF-8 file that contains the value");
                return null;
            }
        }
        return value == null ? null : new Text(value, false);
    }

    /**
     * Parses the value of a key that takes a list or a section: a value in brackets or braces is YAML. Returns null
     * after recording a problem.
     */
    static @Nullable Object parseNested(String key, Text text, Problems problems) {
        String bare = EnvironmentText.unquoted(text.value().strip());
        if (!bare.startsWith("[") && !bare.startsWith("{")) {
            return text;
        }
        String name = text.expandsReferences() ? key : name(key);
        return problems.attempt(ignored -> name, () -> {
            OptionalLibrary.YAML.require(EnvironmentSettings.class, name);
            return YamlFile.read(Path.of(name), "value: " + bare).get("value");
        });
    }

    /**
     * Returns the name of the variable that sets a key, followed by the key's path within its value; empty if no
     * variable does.
     */
    public Optional<String> sourceOf(String key) {
        for (int end = key.length();
                end > 0;
                end = Math.max(key.lastIndexOf('.', end - 1), key.lastIndexOf('[', end - 1))) {
            String name = effectiveName(key.substring(0, end));
            if (isSet(name) && !isOverridden(key)) {
                return Optional.of((variables.containsKey(name) ? name : name + FILE_SUFFIX) + key.substring(end));
            }
        }
        return Optional.empty();
    }

    /** Returns the mutable set of the files that the variables and {@link Section#inputFile} have named so far. */
    public Set<Path> inputFiles() {
        return inputFiles;
    }

    /** Returns a warning for each unused variable whose name resembles a known one. */
    public List<String> typoWarnings() {
        List<String> warnings = new ArrayList<>();
        List<String> knownSuffixes =
                keys.stream().map(key -> key.substring(PREFIX.length())).toList();
        for (String name : variables.keySet()) {
            String key = name.endsWith(FILE_SUFFIX) ? name.substring(0, name.length() - FILE_SUFFIX.length()) : name;
            boolean isKnown = keys.contains(key)
                    || keys.contains(name)
                    || overriddenKeys.stream().anyMatch(root -> name.startsWith(name(root) + "_"));
            if (!isKnown && !variables.getOrDefault(name, "").startsWith(KUBERNETES_VALUE_PREFIX)) {
                NearestKey.of(key.substring(PREFIX.length()), knownSuffixes)
                        .ifPresent(nearest -> warnings.add(name + "; did you mean " + PREFIX + nearest + "?"));
            }
        }
        return warnings;
    }
}
