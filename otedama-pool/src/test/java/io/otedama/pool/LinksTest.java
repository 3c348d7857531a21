package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Every link within the repository resolves to an existing file and heading. */
class LinksTest {
    private static final SourceTree TREE = SourceTree.ofRepository();
    private static final Map<Path, ManualPage> PAGES =
            TREE.pages().stream().collect(Collectors.toMap(ManualPage::path, Function.identity()));

    @Test
    void everyLinkResolvesToAFileAndHeading() {
        List<String> broken = new ArrayList<>();
        int links = 0;
        for (ManualPage page : TREE.pages()) {
            for (String link : page.links()) {
                if (!link.matches("\\w+:.*")) {
                    links++;
                    String problem = problem(page, link);
                    if (!problem.isEmpty()) {
                        broken.add(page.path() + " links to " + link + ": " + problem);
                    }
                }
            }
        }
        assertThat(broken).isEmpty();
        assertThat(links).isGreaterThan(50);
    }

    private static String problem(ManualPage from, String link) {
        int hash = link.indexOf('#');
        Path to = hash == 0 ? from.path() : target(from, hash < 0 ? link : link.substring(0, hash));
        if (to.startsWith("..") || !Files.exists(TREE.root().resolve(to))) {
            return "there is no " + to;
        }
        if (hash < 0) {
            return "";
        }
        ManualPage page = PAGES.get(to);
        if (page == null) {
            return to + " is no page with headings";
        }
        return page.anchors().contains(link.substring(hash + 1)) ? "" : "it has only " + page.anchors();
    }

    private static Path target(ManualPage from, String link) {
        return from.path().resolveSibling(link).normalize();
    }

    @Test
    void theReadmeLinksEveryPageOfTheManual() {
        ManualPage readme = PAGES.get(Path.of("README.md"));
        TreeSet<Path> manual = PAGES.keySet().stream()
                .filter(page -> page.startsWith("docs"))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(manual).isNotEmpty();
        assertThat(readme.links().stream().map(link -> target(readme, link.replaceFirst("#.*", ""))))
                .containsAll(manual);
    }
}
