package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Markdown page of the manual.
 *
 * @param path relative to the repository
 */
record Page(String path, String text) {
    static final Path REPOSITORY = Path.of("..").toAbsolutePath().normalize();

    /** The manual's index, whose tables list its pages by kind. */
    static final Page INDEX = read("docs/README.md");

    private static final Pattern LINK = Pattern.compile("]\\(([^)#]+)");

    static Page read(String path) {
        try {
            return new Page(path, Files.readString(REPOSITORY.resolve(path)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the first value of an element in the root POM. */
    static String pomValue(String element) {
        return read("pom.xml").text().split("</?" + element + ">", 3)[1];
    }

    /** Returns the pages in the first column of the table with this heading, which must exist. */
    List<Page> linkedFromTable(String heading) {
        List<Page> pages = text.lines()
                .dropWhile(line -> !line.startsWith("| " + heading + " |"))
                .takeWhile(line -> line.startsWith("|"))
                .flatMap(row -> LINK.matcher(row.split("\\|", -1)[1]).results())
                .map(link -> read(
                        Path.of(path).resolveSibling(link.group(1)).normalize().toString()))
                .toList();
        assertThat(pages).as("the table '%s' of %s", heading, path).isNotEmpty();
        return pages;
    }

    List<Excerpt> blocks() {
        List<Excerpt> blocks = new ArrayList<>();
        List<String> lines = text.lines().toList();
        int fence = -1;
        for (int i = 0; i < lines.size(); i++) {
            if (!lines.get(i).strip().startsWith("```")) {
                continue;
            }
            if (fence < 0) {
                fence = i;
            } else {
                blocks.add(new Excerpt(fence + 2, lines.get(fence).strip().substring(3), lines.subList(fence + 1, i)));
                fence = -1;
            }
        }
        return blocks;
    }

    Excerpt block(String regex) {
        return only(blocks().stream(), regex);
    }

    Excerpt command(String regex) {
        return only(blocks().stream().flatMap(block -> block.commands().stream()), regex);
    }

    private Excerpt only(Stream<Excerpt> candidates, String regex) {
        Pattern pattern = Pattern.compile(regex);
        List<Excerpt> found = candidates
                .filter(excerpt -> pattern.matcher(excerpt.toString()).find())
                .toList();
        assertThat(found).as("the code in %s that matches '%s'", path, regex).hasSize(1);
        return found.get(0);
    }

    /** Returns the first code span of the running text that begins with {@code start}. */
    String inline(String start) {
        return Pattern.compile("`(" + Pattern.quote(start) + "[^`\\n]*)`")
                .matcher(text)
                .results()
                .map(span -> span.group(1))
                .findFirst()
                .orElseThrow(() -> new AssertionError(path + " does not mention `" + start + "`"));
    }
}
