package io.otedama.simulation.world;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A command that the pool has printed for its operator to paste.
 *
 * @param words without the program's name
 */
public record Action(List<String> words) {
    private static final Pattern COMMAND = Pattern.compile("`otedama ([^`]+)`");
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|\\S+");

    /** Returns the commands in a text, whatever the sentences around them say. */
    public static List<Action> in(String text) {
        return COMMAND.matcher(text)
                .results()
                .map(command -> new Action(WORD.matcher(command.group(1))
                        .results()
                        .map(word -> Objects.requireNonNullElse(word.group(1), word.group()))
                        .toList()))
                .toList();
    }

    /** @param command such as {@code payout cancel} */
    public boolean is(String command) {
        return (this + " ").startsWith(command + " ");
    }

    /** Returns the word after another: an option's value, or the first argument of a subcommand. */
    public Optional<String> after(String word) {
        return words.stream().dropWhile(other -> !other.equals(word)).skip(1).findFirst();
    }

    @Override
    public String toString() {
        return String.join(" ", words);
    }
}
