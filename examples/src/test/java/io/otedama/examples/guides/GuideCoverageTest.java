package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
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

/** Every guide has a test, and that test accounts for every line of code on the page. It runs no guide itself. */
class GuideCoverageTest {
    private static final Page README = Page.read("README.md");
    private static final List<String> FOR_DEVELOPERS =
            List.of("docs/guides/embedding.md", "docs/guides/plug-ins.md", "docs/guides/coin-families.md");

    static Stream<String> guides() {
        List<Page> forOperators = README.linkedFromTable("guides");
        assertThat(forOperators).isNotEmpty();
        return Stream.of(Stream.of(README.path()), forOperators.stream().map(Page::path), FOR_DEVELOPERS.stream())
                .flatMap(paths -> paths);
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
