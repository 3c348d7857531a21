package io.otedama.pool;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.spi.ComponentHealth;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Every health issue has a code, and the manual lists exactly the codes that the product reports. */
class HealthCodesTest {
    private static final Pattern CODE_LITERAL = Pattern.compile("HealthCode[.]([A-Z_]+)");
    private static final Pattern CODE_ROW = Pattern.compile("(?m)^\\| `([A-Z_]+)` \\|");
    private static final SourceTree TREE = SourceTree.ofRepository();

    @Test
    void manualListsEveryCodeOnce() {
        Set<String> reported = TREE.main().stream()
                .filter(file -> file.path().toString().startsWith("otedama-"))
                .flatMap(file -> CODE_LITERAL.matcher(file.text()).results())
                .map(code -> code.group(1))
                .collect(Collectors.toSet());
        List<String> listed = CODE_ROW.matcher(
                        SourceTree.read(TREE.root().resolve(Path.of("docs", "reference/health-codes.md"))))
                .results()
                .map(row -> row.group(1))
                .toList();
        assertThat(listed).contains("DISK_NEARLY_FULL").containsExactlyInAnyOrderElementsOf(reported);
    }

    @Test
    void everyCauseHasACode() {
        noClasses()
                .should()
                .callMethod(ComponentHealth.class, "because", String.class, String.class)
                .check(MainClasses.ALL);
    }
}
