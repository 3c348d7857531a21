package io.otedama.spring;

import io.otedama.error.ConfigurationException;
import io.otedama.pool.input.FlatSettings;
import io.otedama.pool.input.Problems;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.Resource;
import org.springframework.util.PropertyPlaceholderHelper;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Collects the properties under {@code otedama} in Spring's order of precedence, as input for the {@code pool.yaml}
 * reader. As in Spring, sections are merged key by key, while a list is taken whole from one source. Spring's binder
 * cannot do this, because it binds only keys that are declared to it.
 */
final class SpringSettings {
    static final String ENABLED = "otedama.enabled";

    private static final String PREFIX = "otedama.";

    /** Not pool settings: the on/off switch, and system properties that modules and contract tests read directly. */
    private static final Pattern NON_SETTINGS =
            Pattern.compile("(?i)otedama\\.(enabled|lastDay|replicaEntries|replicaSegment|seed|long-runs)");

    private static final Pattern INDEX = Pattern.compile("\\[\\d{1,4}].*");

    /** Variables that address a list element. The lists are named because unrelated variables contain numbers too:
     * Kubernetes defines {@code OTEDAMA_POOL_0_SERVICE_HOST}. */
    private static final Pattern NUMBERED = Pattern.compile(
            "OTEDAMA_(NODES|ZMQ|PORTS|PROXIES|MERGED|NOTIFY|LISTENERS|METRICS|HTTP[A-Z]+"
                    + "|UPSTREAMS|REGIONS_SERVERS|REGIONS?_KAFKA|DASHBOARD_EXPLORERS|GUARD_[A-Z]+|[A-Z]+_MEMBERS)_\\d+(_\\w+)?");

    /** Prefixes that are not sections: {@code OTEDAMA_HTTP_ACCESS} is {@code httpAccess}. */
    private static final Pattern FIRST_WORD = Pattern.compile("^(OTEDAMA_(?:HTTP|WALLET|SV2))_(?!FILE$)");

    /** Matches up to the first {@code =} outside a placeholder. */
    private static final Pattern BEFORE_VALUE = Pattern.compile("(?:\\$\\{[^}]*}|[^=])*+=");

    /** An unresolved placeholder whose name the pool would not recognise as a variable. */
    private static final Pattern UNRESOLVED = Pattern.compile("\\$\\{[\\w.-]*[.-][\\w.-]*}");

    private static final PropertyPlaceholderHelper PLACEHOLDERS =
            new PropertyPlaceholderHelper("${", "}", ":", '\\', true);

    private final List<PropertySource<?>> sources;
    private final Map<String, Object> values = new LinkedHashMap<>();
    private final Map<String, String> variables = new HashMap<>();

    /** The keys that sources of higher precedence have set, spelled as environment variables. */
    private final Set<String> overriddenKeys = new HashSet<>();

    private final Map<Resource, Map<List<Integer>, ScalarEvent>> files = new HashMap<>();

    SpringSettings(ConfigurableEnvironment environment) {
        sources = environment.getPropertySources().stream()
                .filter(source -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
                .toList();
        for (PropertySource<?> source : sources) {
            if (source instanceof EnumerablePropertySource<?> enumerable) {
                Set<String> sourceKeys = new HashSet<>();
                Stream.of(enumerable.getPropertyNames()).forEach(name -> add(enumerable, name, sourceKeys));
                overriddenKeys.addAll(sourceKeys);
            }
        }
    }

    Map<String, Object> values() {
        return values;
    }

    /** Returns the environment variables. The pool knows which of them are settings, and handles {@code _FILE}. */
    Map<String, String> variables() {
        return variables;
    }

    private void add(PropertySource<?> source, String name, Set<String> sourceKeys) {
        String property = FlatSettings.repairEncoding(name);
        if (source instanceof SystemEnvironmentPropertySource && !name.contains(".")) {
            String joined = FIRST_WORD.matcher(name).replaceFirst("$1");
            if (!NUMBERED.matcher(joined).matches()) {
                if (!isOverridden(joined) && !name.equals("OTEDAMA_ENABLED")) {
                    variables.putIfAbsent(name, String.valueOf(source.getProperty(name)));
                }
                return;
            }
            property = joined.toLowerCase(Locale.ROOT)
                    .replaceAll("_(\\d+)(?=_|$)", "[$1]")
                    .replace('_', '.');
        }
        if (!property.regionMatches(true, 0, PREFIX, 0, PREFIX.length())
                || NON_SETTINGS.matcher(property).matches()) {
            return;
        }
        String variable = INDEX.matcher(property)
                .replaceFirst("")
                .replaceAll("[-_\\]]", "")
                .replaceAll("[.\\[]", "_")
                .toUpperCase(Locale.ROOT);
        if (!isOverridden(variable)) {
            sourceKeys.add(variable);
            Object value = rawValue(source, name);
            if (value != null) {
                values.put(
                        property.substring(PREFIX.length()),
                        value instanceof String text ? resolvePlaceholders(text) : value);
            }
        }
    }

    /** Resolves placeholders. One that follows {@code key=} is passed on as a variable, so that it stays a single value
     * even if it contains commas, as in {@code pool.yaml}. */
    private String resolvePlaceholders(String text) {
        Matcher name = BEFORE_VALUE.matcher(text);
        int valueStart = name.lookingAt() ? name.end() : text.length();
        String replaced = PLACEHOLDERS.replacePlaceholders(text.substring(0, valueStart), this::placeholder)
                + PLACEHOLDERS.replacePlaceholders(text.substring(valueStart), this::asVariable);
        return UNRESOLVED
                .matcher(replaced)
                .replaceAll(unresolved -> Matcher.quoteReplacement(
                        unresolved.group().replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT)));
    }

    /** Returns whether a source of higher precedence has set this key, a key inside it, or its enclosing section. */
    private boolean isOverridden(String variable) {
        String normalized = variable.replaceFirst("_FILE$", "").replace("_", "");
        return overriddenKeys.stream()
                .anyMatch(key -> key.startsWith(variable + "_")
                        || variable.startsWith(key + "_")
                        || key.replace("_", "").equals(normalized));
    }

    private @Nullable String asVariable(String name) {
        String text = placeholder(name);
        String value = text == null ? null : PLACEHOLDERS.replacePlaceholders(text, this::placeholder);
        // The pool reports a placeholder that has no value.
        if (value == null || value.isEmpty() || value.contains("${")) {
            return value;
        }
        String variable = "_PLACEHOLDER" + variables.size();
        variables.put(variable, FlatSettings.repairEncoding(value));
        return "${" + variable + "}";
    }

    private @Nullable String placeholder(String name) {
        return sources.stream()
                .filter(source -> source.containsProperty(name))
                .findFirst()
                .map(source -> Objects.toString(rawValue(source, name), ""))
                .orElse(null);
    }

    /** Returns the value as it was written, or null if there is none. Spring converts {@code 0123} to 83 and {@code off}
     * to false, so such values are read again from the YAML file. */
    private @Nullable Object rawValue(PropertySource<?> source, String name) {
        Object value = source.getProperty(name);
        if (value instanceof Map || value instanceof Collection) {
            return value;
        }
        boolean isText = value instanceof CharSequence text && !text.isEmpty();
        if (!isText
                && OriginLookup.getOrigin(source, name) instanceof TextResourceOrigin origin
                && String.valueOf(origin.getResource().getFilename()).matches("(?i).*\\.ya?ml")) {
            ScalarEvent scalar = files.computeIfAbsent(origin.getResource(), SpringSettings::scalars)
                    .get(List.of(
                            origin.getLocation().getLine(), origin.getLocation().getColumn()));
            if (scalar == null) {
                return "".equals(value) ? List.of() : value; // Spring represents [] as an empty string.
            }
            return scalar.isPlain() && "".equals(value) ? null : scalar.getValue();
        }
        return value == null || "".equals(value) ? null : value instanceof Number ? value : value.toString();
    }

    /** Returns the scalars of a YAML file by line and column. */
    private static Map<List<Integer>, ScalarEvent> scalars(Resource file) {
        Map<List<Integer>, ScalarEvent> scalars = new HashMap<>();
        try (Reader text = new UnicodeReader(file.getInputStream())) {
            new Yaml().parse(text).forEach(event -> {
                if (event instanceof ScalarEvent scalar) {
                    scalars.put(
                            List.of(
                                    scalar.getStartMark().getLine(),
                                    scalar.getStartMark().getColumn()),
                            scalar);
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return scalars;
    }

    /** Renames the errors after their Spring properties. Errors in variables and files keep their names. */
    static ConfigurationException withPrefix(ConfigurationException error) {
        return Problems.renamed(error, key -> key.matches("[a-z][^/:]*") ? PREFIX + key : key);
    }
}
