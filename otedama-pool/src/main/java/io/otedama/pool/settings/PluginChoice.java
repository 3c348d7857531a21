package io.otedama.pool.settings;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.Log;
import io.otedama.internal.Providers;
import io.otedama.plugin.Plugin;
import io.otedama.plugin.PluginParameters;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A plug-in that the settings select, configured but not yet opened. Its {@code toString} reveals no secret.
 *
 * @param key such as {@code login.customers}
 * @param origin its class and jar
 * @param opener the result of {@link Plugin#configure}, which opens the plug-in
 */
public record PluginChoice<O>(String key, String origin, O opener, PluginParameters parameters) {
    private static final Log LOG = Log.of(PluginChoice.class);
    private static final int MAX_CAUSES = 4;

    /** Matches one comma-separated part. A comma inside a quoted value is not a separator. */
    private static final Pattern PIECE = Pattern.compile("[^,=]*=\\s*(?:\"[^\"]*\"|'[^']*')\\s*(?=,|$)|[^,]+");

    private static final Pattern PIECE_SYNTAX = Pattern.compile(
            "(?:(?<name>[\\w-]+)\\s*(?::\\s*|$))?(?:(?<key>[\\w.-]+)\\s*=\\s*(?<value>.*))?", Pattern.DOTALL);

    /** Matches a variable in place of a plug-in name. Its value may include parameters. */
    private static final Pattern WHOLE_VARIABLE = Pattern.compile("(?<=^|,)\\s*\\$\\{\\w+}");

    private static final String SYNTAX_HINT =
            "Write NAME:key=value,key=value, and a value with a comma in quotes or as ${NAME}";

    /** A plug-in's name and parameters as they appear in the settings. */
    record Spec(String name, Map<String, String> parameters) {}

    /**
     * Returns the values in a setting's text by {@code NAME.key}, as they are written. Loads no plug-in, resolves no variable
     * and skips malformed parts.
     */
    public static Map<String, String> parametersIn(String text) {
        Map<String, String> values = new TreeMap<>();
        String name = "";
        for (Matcher pieces = PIECE.matcher(text); pieces.find(); ) {
            Matcher piece = PIECE_SYNTAX.matcher(pieces.group().strip());
            if (piece.matches()) {
                name = Objects.requireNonNullElse(piece.group("name"), name);
                if (piece.group("key") != null) {
                    values.put(name + "." + piece.group("key"), EnvironmentText.unquoted(piece.group("value")));
                }
            }
        }
        return values;
    }

    /** Reads a key that names at most one plug-in; null if it names none. */
    static @Nullable Spec single(Section root, String setting) {
        List<Spec> all = parseSpecs(root, setting);
        if (all.size() > 1) {
            root.addProblem(setting, "names more than one", SYNTAX_HINT);
        }
        return all.isEmpty() ? null : all.get(0);
    }

    /**
     * Reads the plug-ins of one key, each in the same syntax as {@code payout}: {@code NAME:key=value,key=value}.
     * Records every problem.
     */
    static <O, P extends Plugin<O>> List<PluginChoice<O>> read(Section root, String setting, Class<P> type) {
        Problems problems = root.problems();
        List<PluginChoice<O>> chosen = new ArrayList<>();
        String previous = "";
        for (Spec spec : parseSpecs(root, setting)) {
            // Do not echo an unknown name that follows a parameter: it may be the rest of a password.
            String displayName =
                    previous.isEmpty() ? "'" + spec.name + "'" : "the text after the parameters of " + previous;
            PluginChoice<O> choice = problems.attempt(
                    key -> key, () -> configure(setting, spec, find(setting, type, spec.name, displayName), problems));
            previous = spec.parameters.isEmpty() && previous.isEmpty() ? "" : choice == null ? setting : spec.name;
            if (choice != null) {
                chosen.add(choice);
            }
        }
        return chosen;
    }

    /**
     * Parses the plug-in names and parameters of one key. YAML also splits a bracketed list at the commas between
     * parameters, so all elements are joined and parsed as one text.
     */
    private static List<Spec> parseSpecs(Section root, String setting) {
        List<Spec> all = new ArrayList<>();
        String text = root.isOff(setting) ? "" : root.joined(setting, "strings such as NAME:key=value");
        Matcher pieces = PIECE.matcher(WHOLE_VARIABLE
                .matcher(text)
                .replaceAll(whole -> Matcher.quoteReplacement(
                        Objects.requireNonNullElse(root.piece(setting, setting, whole.group()), ""))));
        while (pieces.find()) {
            Matcher piece = PIECE_SYNTAX.matcher(pieces.group().strip());
            if (!piece.matches() || (all.isEmpty() && piece.group("name") == null)) {
                root.addProblem(setting, "has a part that is neither NAME nor key=value", SYNTAX_HINT);
                return List.of();
            }
            if (piece.group("name") != null) {
                all.add(new Spec(
                        piece.group("name").toLowerCase(Locale.ROOT), new TreeMap<>(String.CASE_INSENSITIVE_ORDER)));
            }
            Spec last = all.get(all.size() - 1);
            String key = piece.group("key");
            if (key != null) {
                String parameterKey = setting + "." + last.name + "." + key;
                String value = root.piece(setting, parameterKey, EnvironmentText.unquoted(piece.group("value")));
                if (last.parameters.put(key, value == null ? "" : value) != null) {
                    root.addProblem(parameterKey, "is given twice", "Give it once");
                }
            }
        }
        return all;
    }

    private static <P extends Plugin<?>> P find(String setting, Class<P> type, String name, String displayName) {
        List<P> all = Providers.load(type, Thread.currentThread().getContextClassLoader(), setting);
        return Providers.named(
                setting,
                name,
                all,
                Plugin::name,
                installed -> new ConfigurationException(
                        setting,
                        "no " + type.getSimpleName() + " is called " + displayName,
                        (installed.isEmpty() ? "None is installed" : "There are " + installed) + "; " + Providers.REMEDY
                                + ". " + SYNTAX_HINT));
    }

    private static <O> PluginChoice<O> configure(String setting, Spec spec, Plugin<O> plugin, Problems problems) {
        String key = setting + "." + spec.name;
        String origin = Providers.describe(plugin);
        PluginParameters parameters = new PluginParameters(key, spec.parameters);
        O opener;
        try {
            opener = Objects.requireNonNull(plugin.configure(parameters), "configure returned null");
        } catch (RuntimeException | Error e) {
            throw new ConfigurationException(
                    key, describeFailure(origin + " cannot be configured", e, parameters), Providers.remedy(e));
        }
        problems.addForNewKeys(parameters.problems().stream()
                .map(p -> new ConfigProblem(p.key(), p.problem() + " (" + origin + ")", p.remedy()))
                .toList());
        return new PluginChoice<>(key, origin, opener, parameters);
    }

    /**
     * Describes a plug-in's exception, with its parameter values masked. The exception itself must not be logged or
     * rethrown, because it may contain them.
     */
    public String describeFailure(String summary, Throwable thrown) {
        return describeFailure(origin + " " + summary, thrown, parameters);
    }

    private static String describeFailure(String summary, Throwable thrown, PluginParameters parameters) {
        LOG.debug("{} at {}", summary, List.of(thrown.getStackTrace()));
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .map(e ->
                        e.getClass().getName() + (e.getMessage() == null ? "" : ": " + parameters.hide(e.getMessage())))
                .collect(Collectors.joining(", caused by ", summary + ": ", ""));
    }

    @Override
    public String toString() {
        return key;
    }
}
