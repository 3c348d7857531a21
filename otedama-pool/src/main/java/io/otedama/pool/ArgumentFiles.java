package io.otedama.pool;

import io.otedama.chain.SavedText;
import io.otedama.error.ConfigurationException;
import io.otedama.internal.BoundedFile;
import java.io.IOException;
import java.io.StreamTokenizer;
import java.io.StringReader;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Replaces each {@code @FILE} on a command line with the words in that file. The syntax is picocli's, whose own
 * expansion cannot be given a size limit: words are separated by white space or quoted, {@code #} starts a comment, a
 * file may name further files, and {@code @@} is a literal {@code @}.
 */
final class ArgumentFiles {
    private final List<String> words = new ArrayList<>();

    private ArgumentFiles() {}

    /**
     * Returns the expanded command line. An argument whose file cannot be read stays as it is.
     *
     * @throws ConfigurationException if a file is too large
     */
    static String[] expand(String[] arguments) {
        ArgumentFiles line = new ArgumentFiles();
        for (String argument : arguments) {
            line.add(argument, new HashSet<>());
        }
        return line.words.toArray(String[]::new);
    }

    /**
     * Adds an argument, expanding it if it names a file.
     *
     * @param visited the files that this argument has already included, used to break cycles
     */
    private void add(String word, Set<Path> visited) {
        if (word.startsWith("@@")) {
            words.add(word.substring(1));
        } else if (word.startsWith("@")) {
            try {
                Path file = Path.of(word.substring(1));
                if (visited.add(file.toAbsolutePath().normalize())) {
                    read(file).forEach(inner -> add(inner, visited));
                }
            } catch (IOException | InvalidPathException e) {
                words.add(word);
            }
        } else {
            words.add(word);
        }
    }

    private static List<String> read(Path file) throws IOException {
        StreamTokenizer tokens = new StreamTokenizer(new StringReader(SavedText.decode(BoundedFile.readConfig(file))));
        tokens.resetSyntax();
        tokens.wordChars(' ' + 1, 255);
        tokens.whitespaceChars(0, ' ');
        tokens.quoteChar('"');
        tokens.quoteChar('\'');
        tokens.commentChar('#');
        List<String> found = new ArrayList<>();
        while (tokens.nextToken() != StreamTokenizer.TT_EOF) {
            found.add(tokens.sval);
        }
        return found;
    }
}
