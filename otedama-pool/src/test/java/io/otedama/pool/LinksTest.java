package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every link within the repository resolves to an existing file and heading. So does every path into the manual that
 * any other file gives: a message, a help text, a comment, the dashboard, an alert rule or a packaged file.
 */
@Tag(Tags.SLOW)
class LinksTest {
    private static final SourceTree TREE = SourceTree.ofRepository();
    private static final Map<Path, ManualPage> PAGES =
            TREE.pages().stream().collect(Collectors.toMap(ManualPage::path, Function.identity()));
    private static final String MANUAL = "docs";
    private static final Path INDEX = Path.of(MANUAL, "README.md");

    /** A path into the manual, whole or not, but neither a part of a URL nor a pattern with wildcards. */
    private static final Pattern PATH = Pattern.compile("(?<![\\w-])(?<!\\w/)" + MANUAL + "/[\\w./#-]*+(?!\\*)");

    /** A page's name without its folder, under which a reader cannot find it. */
    private static final Pattern BARE_NAME = Pattern.compile("(?<![\\w/.-])[a-z][a-z-]*+\\.md\\b");

    @Test
    void everyLinkResolvesToAFileAndHeading() {
        List<String> broken = new ArrayList<>();
        int links = 0;
        for (ManualPage page : TREE.pages()) {
            for (String link : page.links()) {
                if (!link.matches("\\w+:.*")) {
                    links++;
                    String problem = problem(page.path(), link);
                    if (!problem.isEmpty()) {
                        broken.add(page.path() + " links to " + link + ": " + problem);
                    }
                }
            }
        }
        assertThat(broken).isEmpty();
        assertThat(links).isGreaterThan(50);
    }

    @Test
    void everyPathIntoTheManualResolvesToAPageAndHeading() {
        Map<Path, String> texts = TREE.texts();
        List<String> broken = new ArrayList<>();
        texts.forEach((file, text) -> {
            brokenPaths(text).forEach(problem -> broken.add(file + " names " + problem));
            // Links are relative to their page, and tests name pages relative to the manual.
            if (!PAGES.containsKey(file)
                    && !TREE.relative(TREE.root().resolve(file)).contains("/src/test/")) {
                bareNames(text).forEach(name -> broken.add(file + " names " + name + " without its folder"));
            }
        });

        assertThat(broken).isEmpty();
        assertThat(texts.keySet())
                .map(file -> file.getFileName().toString())
                .contains("PoolPlan.java", "document.json", "app.js", "alerts.yaml", "postinst");
    }

    @Test
    void detectsMovedPagesMissingHeadingsAndPartialPaths() {
        String text = """
                See MANUAL/guides/operating.md#the-log. Or (MANUAL/README.md), example.org/MANUAL/x and MANUAL/**.
                "MANUAL/operating.md", MANUAL/guides/operating.md#nothing, "MANUAL/guides/" + name
                """.replace("MANUAL", MANUAL);

        assertThat(brokenPaths(text))
                .map(problem -> problem.substring(MANUAL.length(), problem.indexOf(':')))
                .containsExactly("/operating.md", "/guides/operating.md#nothing", "/guides/");
        assertThat(bareNames("see operating.md, or guides/nodes.md")).containsExactly("operating.md");
    }

    private static List<String> brokenPaths(String text) {
        List<String> broken = new ArrayList<>();
        if (!text.contains(MANUAL + "/")) {
            return broken;
        }
        for (Matcher found = PATH.matcher(text); found.find(); ) {
            String path = found.group().replaceFirst("\\.+$", ""); // The full stop of a sentence.
            boolean isFolder = Files.isDirectory(TREE.root().resolve(path));
            String problem = isFolder ? "it is only a folder" : problem(Path.of("README.md"), path);
            if (!problem.isEmpty()) {
                broken.add(path + ": " + problem);
            }
        }
        return broken;
    }

    private static List<String> bareNames(String text) {
        return text.contains(".md")
                ? BARE_NAME.matcher(text).results().map(name -> name.group()).toList()
                : List.of();
    }

    private static String problem(Path from, String link) {
        int hash = link.indexOf('#');
        Path to = hash == 0 ? from : target(from, link);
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

    private static Path target(Path from, String link) {
        return from.resolveSibling(link.replaceFirst("#.*", "")).normalize();
    }

    @Test
    void theReadmeLinksTheIndexWhichLinksEveryPageOfTheManual() {
        TreeSet<Path> manual = PAGES.keySet().stream()
                .filter(page -> page.startsWith(MANUAL) && !page.equals(INDEX))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(manual).isNotEmpty();
        assertThat(linkedFrom(Path.of("README.md"))).contains(INDEX);
        assertThat(linkedFrom(INDEX)).containsAll(manual);
    }

    private static List<Path> linkedFrom(Path page) {
        return PAGES.get(page).links().stream().map(link -> target(page, link)).toList();
    }
}
