package io.otedama.operation;

import io.otedama.chain.Network;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A command that the operator can paste into a shell. {@link Operation#command} returns it complete, with a placeholder for each
 * value; replace those that the pool knows. Concatenating it with a message puts it in backticks. Immutable.
 */
public final class PrintedCommand {
    static final String CONFIG = "--config";
    static final String DATA = "--data";
    private static final String COIN = "--coin";

    private static final Pattern PLAIN = Pattern.compile("[\\w@%+:,./-][\\w@%+=:,./-]*");
    private static final Pattern SPECIAL_IN_DOUBLE_QUOTES = Pattern.compile("[$`\"!]|\\\\(\\\\|\\R|$)");

    /** A quoted or absolute path of an {@link Invocation}. Those of the Debian package are the same on every host. */
    private static final Pattern PRIVATE_PATH = Pattern.compile(
            " (--config|--data) (?!/etc/otedama/(?!\\S*\\.\\./))(?:\"[^\"]*+\"|'[^']*+'(?:\\\\''[^']*+')*+|/[^\\s`]*+)");

    private final String program;
    private final Operation operation;
    private final boolean isLocal;
    private final List<String> arguments;

    /** Each option as it is printed, by its name. */
    private final Map<String, String> options;

    private PrintedCommand(
            String program, Operation operation, boolean isLocal, List<String> arguments, Map<String, String> options) {
        this.program = program;
        this.operation = operation;
        this.isLocal = isLocal;
        this.arguments = arguments;
        this.options = options;
    }

    static PrintedCommand of(Operation operation, List<String> synopsis, List<Object> values) {
        List<String> placeholders = new ArrayList<>();
        Map<String, String> options = new LinkedHashMap<>();
        String option = null;
        for (String word : synopsis.subList(operation.commandWords().size(), synopsis.size())) {
            if (word.startsWith("--")) {
                option = word;
                options.put(option, option);
            } else if (option == null) {
                placeholders.add(word);
            } else {
                options.put(option, option + " " + word);
            }
        }
        List<String> arguments = new ArrayList<>();
        values.forEach(value -> arguments.add(value.toString()));
        placeholders.stream().skip(values.size()).forEach(arguments::add);
        return new PrintedCommand("otedama", operation, true, arguments, options);
    }

    /** Adds a switch. */
    public PrintedCommand with(String option) {
        return withOptions(all -> all.put(option, option));
    }

    /** Adds an option, or replaces its value. */
    public PrintedCommand with(String option, Object value) {
        String text = value.toString();
        // As a word of its own, such a value would be read as an option or as an argument file.
        String separator = text.startsWith("-") || text.startsWith("@") ? "=" : " ";
        return withOptions(all -> all.put(option, option + separator + quote(text)));
    }

    public PrintedCommand without(String option) {
        return withOptions(all -> all.remove(option));
    }

    /**
     * Selects a coin, which may be the primary one. A command that covers all coins stays as it is.
     *
     * @param chain null if the coin is unknown, which leaves the placeholder
     */
    public PrintedCommand coin(@Nullable Network chain) {
        return chain == null ? this : coin(nameOf(chain));
    }

    /** A ticker selects the primary coin first, so a merge-mined chain that borrows a parent chain's is selected by its name. */
    private static String nameOf(Network chain) {
        String ticker = chain.rules().ticker();
        boolean isBorrowed = chain.rules().chainId().isPresent()
                && Network.known().stream()
                        .map(Network::rules)
                        .anyMatch(parent ->
                                parent.chainId().isEmpty() && parent.ticker().equalsIgnoreCase(ticker));
        return isBorrowed ? chain.name() : ticker;
    }

    public PrintedCommand coin(String ticker) {
        return options.containsKey(COIN) ? with(COIN, ticker) : this;
    }

    public PrintedCommand primaryCoin() {
        return without(COIN);
    }

    /** @param program what the operator types in place of {@code otedama}, already quoted */
    public PrintedCommand startedAs(String program) {
        return new PrintedCommand(program, operation, isLocal, arguments, options);
    }

    /** Leaves out the paths of this process, for a command that concerns another pool. */
    public PrintedCommand elsewhere() {
        return new PrintedCommand(program, operation, false, arguments, options);
    }

    /**
     * Replaces the paths in the commands of a text with placeholders, for an anonymous reader. It filters the finished text where that
     * becomes public, so it also covers a plug-in's remedy, and the report of another process or version.
     */
    public static String withoutPaths(String text) {
        return PRIVATE_PATH.matcher(text).replaceAll(path -> CONFIG.equals(path.group(1)) ? " $1 FILE" : " $1 DIR");
    }

    private PrintedCommand withOptions(Consumer<Map<String, String>> change) {
        Map<String, String> changed = new LinkedHashMap<>(options);
        change.accept(changed);
        return new PrintedCommand(program, operation, isLocal, arguments, changed);
    }

    /** Returns the command without backticks, for the end of a line. */
    public String line() {
        return line(Invocation.ofProcess());
    }

    public String line(Invocation invocation) {
        boolean needsLocation = isLocal && !options.containsKey(CONFIG) && !options.containsKey(DATA);
        return (needsLocation ? invocation.locate(operation, this) : this).lineAfter(invocation.prefix());
    }

    private String lineAfter(List<String> prefix) {
        List<String> line = new ArrayList<>(prefix);
        line.add(program);
        line.addAll(operation.commandWords());
        List<String> quoted = arguments.stream()
                .map(argument -> quote(argument.startsWith("@") ? "@" + argument : argument))
                .toList();
        if (arguments.stream().anyMatch(argument -> argument.startsWith("-") && argument.length() > 1)) {
            line.addAll(options.values());
            line.add("--");
            line.addAll(quoted);
        } else {
            line.addAll(quoted);
            line.addAll(options.values());
        }
        return String.join(" ", line);
    }

    /** Quotes a word for a POSIX shell. Prefers double quotes, which Windows shells understand too. */
    public static String quote(String word) {
        if (PLAIN.matcher(word).matches()) {
            return word;
        }
        return SPECIAL_IN_DOUBLE_QUOTES.matcher(word).find()
                ? "'" + word.replace("'", "'\\''") + "'"
                : '"' + word + '"';
    }

    @Override
    public String toString() {
        return "`" + line() + "`";
    }
}
