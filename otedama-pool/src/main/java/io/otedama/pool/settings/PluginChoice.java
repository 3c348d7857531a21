package io.otedama.pool.settings;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A plug-in that the settings select, configured but not yet opened. Its {@code toString} reveals no secret.
 *
 * @param key such as {@code login.customers}
 * @param origin its class and jar
 * @param opener the result of {@link Plugin#configure}, which opens the plug-in
 */
public record PluginChoice<O>(String key, String origin, O opener, PluginParameters parameters) {
    private static final Logger LOG = LoggerFactory.getLogger(PluginChoice.class);
    private static final int MAX_CAUSES = 4;

    /** Matches one comma-separated part. A comma inside a quoted value is not a separator. */
    private static final Pattern PIECE = Pattern.compile("[^,=]*=\\s*(?:\"[^\"]*\"|'[^']*')\\s*(?=,|$)|[^,]+");

    private static final Pattern FORM = Pattern.compile(
            "(?:(?<name>[\\w-]+)\\s*(?::\\s*|$))?(?:(?<key>[\\w.-]+)\\s*=\\s*(?<value>.*))?", Pattern.DOTALL);

    /** Matches a variable in place of a plug-in name. Its value may include parameters. */
    private static final Pattern WHOLE = Pattern.compile("(?<=^|,)\\s*\\$\\{\\w+}");

    private static final String WRITE =
            "Write NAME:key=value,key=value, and a value with a comma in quotes or as ${NAME}";

    /** A plug-in's name and parameters as they appear in the settings. */
    record Written(String name, Map<String, String> given) {}

    /**
     * Returns the values in a setting's text by {@code NAME.key}, as they are written. Loads no plug-in, resolves no variable
     * and skips malformed parts.
     */
    public static Map<String, String> parametersIn(String text) {
        Map<String, String> values = new TreeMap<>();
        String name = "";
        for (Matcher pieces = PIECE.matcher(text); pieces.find(); ) {
            Matcher piece = FORM.matcher(pieces.group().strip());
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
    static @Nullable Written single(Section root, String setting) {
        List<Written> all = written(root, setting);
        if (all.size() > 1) {
            root.wrong(setting, "names more than one", WRITE);
        }
        return all.isEmpty() ? null : all.get(0);
    }

    /**
     * Reads the plug-ins of one key, each in the same syntax as {@code payout}: {@code NAME:key=value,key=value}.
     * Records every problem.
     */
    static <O, P extends Plugin<O>> List<PluginChoice<O>> read(Section root, String setting, Class<P> kind) {
        Problems problems = root.problems();
        List<PluginChoice<O>> chosen = new ArrayList<>();
        String before = "";
        for (Written one : written(root, setting)) {
            // Do not echo an unknown name that follows a parameter: it may be the rest of a password.
            String shown = before.isEmpty() ? "'" + one.name + "'" : "the text after the parameters of " + before;
            PluginChoice<O> choice = problems.attempt(
                    key -> key, () -> configure(setting, one, find(setting, kind, one.name, shown), problems));
            before = one.given.isEmpty() && before.isEmpty() ? "" : choice == null ? setting : one.name;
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
    private static List<Written> written(Section root, String setting) {
        List<Written> all = new ArrayList<>();
        String text = root.isOff(setting) ? "" : root.joined(setting, "strings such as NAME:key=value");
        Matcher pieces = PIECE.matcher(WHOLE.matcher(text)
                .replaceAll(whole -> Matcher.quoteReplacement(
                        Objects.requireNonNullElse(root.piece(setting, setting, whole.group()), ""))));
        while (pieces.find()) {
            Matcher piece = FORM.matcher(pieces.group().strip());
            if (!piece.matches() || (all.isEmpty() && piece.group("name") == null)) {
                root.wrong(setting, "has a part that is neither NAME nor key=value", WRITE);
                return List.of();
            }
            if (piece.group("name") != null) {
                all.add(new Written(
                        piece.group("name").toLowerCase(Locale.ROOT), new TreeMap<>(String.CASE_INSENSITIVE_ORDER)));
            }
            Written last = all.get(all.size() - 1);
            String key = piece.group("key");
            if (key != null) {
                String place = setting + "." + last.name + "." + key;
                String value = root.piece(setting, place, EnvironmentText.unquoted(piece.group("value")));
                if (last.given.put(key, value == null ? "" : value) != null) {
                    root.wrong(place, "is given twice", "Give it once");
                }
            }
        }
        return all;
    }

    private static <P extends Plugin<?>> P find(String setting, Class<P> kind, String name, String shown) {
        List<P> all = Providers.load(kind, Thread.currentThread().getContextClassLoader(), setting);
        return Providers.named(
                setting,
                name,
                all,
                Plugin::name,
                known -> new ConfigurationException(
                        setting,
                        "no " + kind.getSimpleName() + " is called " + shown,
                        (known.isEmpty() ? "None is installed" : "There are " + known) + "; " + Providers.REMEDY + ". "
                                + WRITE));
    }

    private static <O> PluginChoice<O> configure(String setting, Written written, Plugin<O> plugin, Problems problems) {
        String key = setting + "." + written.name;
        String origin = Providers.describe(plugin);
        PluginParameters parameters = new PluginParameters(key, written.given);
        O opener;
        try {
            opener = Objects.requireNonNull(plugin.configure(parameters), "configure returned null");
        } catch (RuntimeException | Error e) {
            throw new ConfigurationException(
                    key, failure(origin + " cannot be configured", e, parameters), Providers.remedy(e));
        }
        problems.addFurther(parameters.problems().stream()
                .map(p -> new ConfigProblem(p.key(), p.problem() + " (" + origin + ")", p.remedy()))
                .toList());
        return new PluginChoice<>(key, origin, opener, parameters);
    }

    /**
     * Describes a plug-in's exception, with its parameter values masked. The exception itself must not be logged or
     * rethrown, because it may contain them.
     */
    public String failure(String what, Throwable thrown) {
        return failure(origin + " " + what, thrown, parameters);
    }

    private static String failure(String what, Throwable thrown, PluginParameters parameters) {
        LOG.debug("{} at {}", what, List.of(thrown.getStackTrace()));
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .map(e ->
                        e.getClass().getName() + (e.getMessage() == null ? "" : ": " + parameters.hide(e.getMessage())))
                .collect(Collectors.joining(", caused by ", what + ": ", ""));
    }

    @Override
    public String toString() {
        return key;
    }
}
