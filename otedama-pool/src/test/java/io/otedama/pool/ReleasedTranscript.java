package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.testkit.CommandRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * What a release reported about the data directories in one zip file. A line {@code $ COMMAND} precedes the output of
 * that command, and a line {@code # TITLE} precedes values from the Java API.
 */
record ReleasedTranscript(Map<String, List<String>> sections) {
    private static final String COMMAND = "$ ";
    private static final String TITLE = "# ";

    static ReleasedTranscript of(String name) throws IOException {
        Map<String, List<String>> sections = new LinkedHashMap<>();
        List<String> section = new ArrayList<>();
        for (String line : ReleasedDirectories.expected(name)) {
            if (line.startsWith(COMMAND) || line.startsWith(TITLE)) {
                section = new ArrayList<>();
                sections.put(line, section);
            } else {
                section.add(line);
            }
        }
        return new ReleasedTranscript(sections);
    }

    /** Runs a command that must succeed, and returns its output. Its last word, and any {@code ./NAME}, is a path under the root. */
    static List<String> run(Path root, String command) {
        String[] words = command.split(" ", -1);
        for (int i = 0; i < words.length; i++) {
            if (i == words.length - 1 || words[i].startsWith("./")) {
                words[i] = root.resolve(words[i]).normalize().toString();
            }
        }
        CommandRun run = CommandRun.of(words);
        assertThat(run.exitCode())
                .as("%s: %s %s", command, run.out(), run.err())
                .isZero();
        return run.out();
    }

    List<String> commands() {
        return sections.keySet().stream()
                .filter(heading -> heading.startsWith(COMMAND))
                .map(heading -> heading.substring(COMMAND.length()))
                .toList();
    }

    List<String> output(String command) {
        return Objects.requireNonNull(sections.get(COMMAND + command), command);
    }

    List<String> values(String title) {
        return Objects.requireNonNull(sections.get(TITLE + title), title);
    }

    String value(String title) {
        return values(title).get(0);
    }
}
