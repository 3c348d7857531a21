package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * A list of facts that users may rely on, one per line, generated from the product itself. A missing fact fails the
 * test. A new fact is allowed and is promised from the next release: {@code -Dpromise.renew=true} adds it to the list.
 */
final class PromisedList {
    private static final Path DIRECTORY = Path.of("src/test/resources/promise");
    private static final String REMEDY = "Users rely on this. Let the old form go on working beside the new one;"
            + " docs/project/compatibility.md says how something is retired. Gone or changed:";

    private final Path file;
    private final String title;

    /**
     * @param title first line of the file
     */
    PromisedList(String name, String title) {
        this.file = file(name);
        this.title = "# " + title;
    }

    static Path file(String name) {
        return DIRECTORY.resolve(name);
    }

    /** Returns whether new facts should be added to the list. */
    static boolean isRenewed() {
        return Boolean.getBoolean("promise.renew");
    }

    /** Returns whether every listed fact still holds. */
    boolean holds(SortedSet<String> current) {
        return current.containsAll(facts());
    }

    /** Returns a filter for the facts that {@link #check} looks at, so that others need not be established. */
    Predicate<String> relevantFacts() {
        return isRenewed() ? fact -> true : Set.copyOf(facts())::contains;
    }

    /** Fails with every listed fact that no longer holds. */
    void check(SortedSet<String> current) {
        SortedSet<String> missing = new TreeSet<>(facts());
        missing.removeAll(current);
        assertThat(missing).as(REMEDY).isEmpty();
        if (isRenewed()) {
            write(current);
        }
    }

    private List<String> facts() {
        try {
            if (isRenewed() && !Files.exists(file)) {
                return List.of();
            }
            return Files.readAllLines(file).stream()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(SortedSet<String> current) {
        List<String> lines = new ArrayList<>(List.of(title));
        lines.addAll(current);
        try {
            Files.createDirectories(DIRECTORY);
            Files.write(file, lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
