package io.otedama.spring;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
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
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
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
 * The properties below {@code otedama}, in Spring's order of precedence, for the reader of {@code pool.yaml}. As in Spring, sections are merged
 * key by key, and a list comes whole from one source. Spring's binder is of no use here: it knows no keys that are not declared to it.
 */
final class SpringSettings {
    static final String ENABLED = "otedama.enabled";

    private static final String PREFIX = "otedama.";

    /** No settings: the switch, and system properties that our modules and contract tests read themselves. */
    private static final Pattern OTHERS =
            Pattern.compile("(?i)otedama\\.(enabled|lastDay|replicaEntries|replicaSegment|seed|long-runs)");

    private static final Pattern INDEX = Pattern.compile("\\[\\d{1,4}].*");

    /** As Spring writes an element of a list. Kubernetes has variables such as {@code OTEDAMA_PORT_80_TCP}. */
    private static final Pattern NUMBERED =
            Pattern.compile("OTEDAMA(_[A-Z][A-Z0-9]*)+_\\d+(?!_(TCP|UDP|SCTP))(_\\w*)?");

    private static final PropertyPlaceholderHelper PLACEHOLDERS =
            new PropertyPlaceholderHelper("${", "}", ":", '\\', true);

    private final List<PropertySource<?>> sources;
    private final Map<String, Object> values = new LinkedHashMap<>();
    private final Map<String, String> variables = new HashMap<>();

    /** What sources of higher precedence have set, written as variables are. */
    private final NavigableSet<String> taken = new TreeSet<>();

    private final Map<Resource, Map<List<Integer>, ScalarEvent>> files = new HashMap<>();

    SpringSettings(ConfigurableEnvironment environment) {
        sources = environment.getPropertySources().stream()
                .filter(source -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
                .toList();
        for (PropertySource<?> source : sources) {
            if (source instanceof EnumerablePropertySource<?> listed) {
                Set<String> own = new HashSet<>();
                Stream.of(listed.getPropertyNames()).forEach(name -> add(listed, name, own));
                taken.addAll(own);
            }
        }
    }

    Map<String, Object> values() {
        return values;
    }

    /** The pool reads them itself: it knows which are settings, and takes {@code _FILE} too. */
    Map<String, String> variables() {
        return variables;
    }

    private void add(PropertySource<?> source, String name, Set<String> own) {
        String property = name;
        if (source instanceof SystemEnvironmentPropertySource && !name.contains(".")) {
            if (!NUMBERED.matcher(name).matches()) {
                if (!isTaken(name) && !name.equals("OTEDAMA_ENABLED")) {
                    variables.putIfAbsent(name, String.valueOf(source.getProperty(name)));
                }
                return;
            }
            property = name.toLowerCase(Locale.ROOT)
                    .replaceAll("_(\\d+)(?=_|$)", "[$1]")
                    .replace('_', '.');
        }
        if (!property.regionMatches(true, 0, PREFIX, 0, PREFIX.length())
                || OTHERS.matcher(property).matches()) {
            return;
        }
        String variable = INDEX.matcher(property)
                .replaceFirst("")
                .replaceAll("[-_\\]]", "")
                .replaceAll("[.\\[]", "_")
                .toUpperCase(Locale.ROOT);
        if (!isTaken(variable)) {
            own.add(variable);
            Object value = written(source, name);
            if (value != null) {
                values.put(
                        property.substring(PREFIX.length()),
                        value instanceof String text
                                ? PLACEHOLDERS.replacePlaceholders(text, this::placeholder)
                                : value);
            }
        }
    }

    /** Itself, a key below it, or one above it. */
    private boolean isTaken(String variable) {
        String below = taken.ceiling(variable + "_");
        boolean isTaken = below != null && below.startsWith(variable + "_");
        for (int end = variable.length(); end > 0; end = variable.lastIndexOf('_', end - 1)) {
            isTaken |= taken.contains(variable.substring(0, end));
        }
        return isTaken;
    }

    private @Nullable String placeholder(String name) {
        return sources.stream()
                .filter(source -> source.containsProperty(name))
                .findFirst()
                .map(source -> Objects.toString(written(source, name), ""))
                .orElse(null);
    }

    /** A text or an empty list; null for nothing. Spring makes 83 of {@code 0123} and false of {@code off}, so its file is asked. */
    private @Nullable Object written(PropertySource<?> source, String name) {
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
                return "".equals(value) ? List.of() : value; // as Spring has []
            }
            return scalar.isPlain() && "".equals(value) ? null : scalar.getValue();
        }
        return value == null || "".equals(value) ? null : value instanceof Number ? value : value.toString();
    }

    /** By line and column. */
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

    /** The same mistakes under the names of properties. Variables and files keep theirs. */
    static ConfigurationException withPrefix(ConfigurationException wrong) {
        return new ConfigurationException(wrong.problems().stream()
                .map(p -> p.key().matches("[a-z][^/:]*")
                        ? new ConfigProblem(PREFIX + p.key(), p.problem(), p.remedy())
                        : p)
                .toList());
    }
}
