package io.otedama.pool.init;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.pool.console.CommandOutput;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Asks the questions of the {@code init} command. An answer is taken from the matching command-line option if it was
 * given, otherwise from the user, and otherwise from the question's default. Questions go to standard error. Not
 * thread-safe.
 */
final class Dialogue {
    private final CommandOutput output;
    private final @Nullable BufferedReader input;
    private final @Nullable Console console;

    /**
     * @param input the user's answers; null to ask nothing, as with {@code --yes}
     * @param console reads passwords without echo; null to read them from {@code input}
     */
    Dialogue(CommandOutput output, @Nullable BufferedReader input, @Nullable Console console) {
        this.output = output;
        this.input = input;
        this.console = console;
    }

    /**
     * One question.
     *
     * @param option the option that answers it in advance
     * @param text the prompt, after any lines that explain it
     * @param defaultAnswer what an empty answer means; null if an answer is required
     */
    record Question(String option, String text, @Nullable String defaultAnswer) {}

    boolean isInteractive() {
        return input != null;
    }

    /** Returns whether a person answers, rather than a script that may not expect a further question. */
    boolean hasTerminal() {
        return input != null && console != null;
    }

    /**
     * Returns the parsed answer. An invalid answer from the user is explained and asked for again.
     *
     * @param optionValue the value of the question's option, if any
     * @param parser throws {@link ConfigurationException} for an invalid answer
     * @throws ConfigurationException if the option is invalid, or there is no way to get a required answer
     */
    <T> T ask(Question question, @Nullable String optionValue, Function<String, T> parser) {
        if (optionValue != null) {
            return parser.apply(optionValue.strip());
        }
        String fallback = question.defaultAnswer();
        if (input == null) {
            if (fallback == null) {
                throw new ConfigurationException(question.option(), "is missing", "Give it, or omit --yes to be asked");
            }
            return parser.apply(fallback);
        }
        return askUser(question, parser)
                .orElseThrow(() -> new ConfigurationException(
                        question.option(),
                        "is missing, and standard input has no answer",
                        "Give it, and add --yes to accept the defaults without a terminal"));
    }

    /** Asks the user until the answer is valid; empty if the dialogue is not interactive or the input ends. */
    <T> Optional<T> askUser(Question question, Function<String, T> parser) {
        String fallback = question.defaultAnswer();
        String prompt = question.text() + (fallback == null ? "" : " [" + fallback + "]");
        while (true) {
            Optional<String> answer = input == null ? Optional.empty() : readLine(input, prompt);
            try {
                return answer.map(String::strip)
                        .map(text -> parser.apply(text.isEmpty() && fallback != null ? fallback : text));
            } catch (ConfigurationException e) {
                for (ConfigProblem problem : e.problems()) {
                    output.note("  Not accepted: " + problem.problem() + ". " + problem.remedy() + ".");
                }
                prompt = prompt.substring(prompt.lastIndexOf('\n') + 1);
            }
        }
    }

    /** Asks for a password; empty if the dialogue is not interactive or nothing was entered. */
    Optional<String> askSecret(String prompt) {
        if (input == null) {
            return Optional.empty();
        }
        Optional<String> answer = console == null
                ? readLine(input, prompt)
                : Optional.ofNullable(console.readPassword("%s: ", prompt)).map(String::new);
        return answer.filter(password -> !password.isEmpty());
    }

    private Optional<String> readLine(BufferedReader reader, String prompt) {
        output.err().print(prompt.replace("\n", System.lineSeparator()) + ": ");
        output.err().flush();
        try {
            String line = reader.readLine();
            if (line == null || !output.isTerminal()) {
                output.err().println(); // No terminal has echoed the newline, so print one.
            }
            return Optional.ofNullable(line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
