package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every guide has a test, and that test accounts for every line of code on the page. It runs no guide itself. */
class GuideCoverageTest {
    private static final List<String> GUIDE_TABLES = List.of("tutorial", "guide for operators", "guide for developers");

    /** Returns the README, the index's tutorials and guides, and those of its runbooks that have code. */
    static Stream<String> guides() {
        Stream<Page> runbooks =
                listed(List.of("runbook")).filter(page -> !page.blocks().isEmpty());
        return Stream.of(Stream.of(Page.read("README.md")), listed(GUIDE_TABLES), runbooks)
                .flatMap(pages -> pages)
                .map(Page::path);
    }

    private static Stream<Page> listed(List<String> tables) {
        return tables.stream().flatMap(table -> Page.INDEX.linkedFromTable(table).stream());
    }

    static List<Exemption> exemptions() {
        return Exemption.ALL;
    }

    @ParameterizedTest
    @MethodSource("guides")
    void everyLineOfCodeIsRunOrExempt(String guide) throws ReflectiveOperationException {
        GuideRunner test = Class.forName(GuideRunner.class.getPackageName() + "." + testName(guide))
                .asSubclass(GuideRunner.class)
                .getDeclaredConstructor()
                .newInstance();

        assertThat(test.page.path()).isEqualTo(guide);
        assertThat(uncovered(test.page, test.claimed()))
                .as("code in %s that %s must run, or that needs an Exemption", guide, testName(guide))
                .isEmpty();
    }

    /** A page that the index lists only elsewhere would need no test. */
    @ParameterizedTest
    @ValueSource(strings = {"start", "guides", "runbooks"})
    void theIndexListsEveryGuideAsOne(String folder) throws IOException {
        List<Path> listed = Stream.concat(listed(GUIDE_TABLES), listed(List.of("runbook")))
                .map(page -> Page.REPOSITORY.resolve(page.path()))
                .toList();
        try (Stream<Path> pages = Files.list(Page.REPOSITORY.resolve("docs").resolve(folder))) {
            assertThat(pages).isNotEmpty().isSubsetOf(listed);
        }
    }

    @Test
    void detectsUncoveredBlockAndCommand() {
        Page page = new Page("guide.md", """
                ```
                tested
                added command
                ./mvnw -q -B package -DskipTests
                ```
                ```yaml
                added: block
                ```
                """);

        assertThat(uncovered(page, List.of(page.command("tested")))).containsExactly("added command", "added: block");
    }

    @ParameterizedTest
    @MethodSource("exemptions")
    void exemptCommandAppearsInGuideAndItsReferenceExists(Exemption exemption)
            throws IOException, InterruptedException {
        assertThat(guides().flatMap(guide -> Page.read(guide).text().lines())).contains(exemption.command());
        assertThat(Page.REPOSITORY.resolve(exemption.file())).content().contains(exemption.reference());
        Process syntaxCheck = new ProcessBuilder("bash", "-n", "-c", exemption.command()).start();
        assertThat(syntaxCheck.waitFor()).isZero();
    }

    /** Java is left out, because {@code SnippetsTest} compiles all of it. */
    private static List<String> uncovered(Page page, List<Excerpt> claimed) {
        Set<Integer> covered =
                claimed.stream().flatMapToInt(Excerpt::lineNumbers).boxed().collect(Collectors.toSet());
        List<String> lines = page.text().lines().toList();
        return page.blocks().stream()
                .filter(block -> !block.language().equals("java"))
                .flatMapToInt(Excerpt::lineNumbers)
                .filter(number -> !covered.contains(number))
                .mapToObj(number -> lines.get(number - 1))
                .filter(line -> !line.isBlank() && !Exemption.covers(line))
                .toList();
    }

    /** Returns the name of a guide's test, such as {@code FirstPayoutGuideIT} for {@code docs/start/first-payout.md}. */
    private static String testName(String guide) {
        String file = Path.of(guide).getFileName().toString().toLowerCase(Locale.ROOT);
        return Pattern.compile("(?:^|-)(\\w)")
                .matcher(file.replace(".md", "GuideIT"))
                .replaceAll(initial -> initial.group(1).toUpperCase(Locale.ROOT));
    }
}
