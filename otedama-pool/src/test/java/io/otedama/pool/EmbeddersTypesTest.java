package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import io.otedama.annotation.Internal;
import io.otedama.testkit.Tags;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the types that the manual recommends to embedders, and that they expose no internal types. */
class EmbeddersTypesTest {
    private static final SourceTree TREE = SourceTree.ofRepository();
    private static final Pattern LISTED = Pattern.compile("<h2>To (.*)</h2>|<li>\\{@link [a-z0-9.]+(\\w+)}");
    private static final Pattern FIRST = Pattern.compile("\\[(\\w+)]\\(\\.\\./\\.\\./(.*?)\\)");

    /** A row of the manual's table. */
    record Group(String purpose, String module, Path first, List<String> types) {}

    static List<Group> groups() {
        return new ManualTables("guides/embedding.md")
                .rowsBelow("The types that you need")
                .skip(2)
                .map(row -> {
                    var first = FIRST.matcher(row.get(2)).results().findFirst().orElseThrow();
                    List<String> types = Stream.concat(
                                    Stream.of(first.group(1)), ManualTables.code(row.get(2)).stream())
                            .toList();
                    return new Group(row.get(0), row.get(1), Path.of(first.group(2)), types);
                })
                .toList();
    }

    @Test
    void manualListsEachTypeOnce() {
        assertThat(groups().stream().flatMap(group -> group.types().stream()))
                .isNotEmpty()
                .doesNotHaveDuplicates();
    }

    @Test
    void moduleJavadocListsTheSameTypeGroupsAsTheManual() {
        Map<String, List<Group>> byModule = groups().stream().collect(Collectors.groupingBy(Group::module));
        byModule.forEach((module, groups) -> {
            String overview =
                    SourceTree.read(TREE.root().resolve("otedama-" + module + "/src/main/javadoc/overview.html"));
            assertThat(LISTED.matcher(overview).results().map(found -> found.group(found.group(1) == null ? 2 : 1)))
                    .containsExactlyElementsOf(groups.stream()
                            .flatMap(group -> Stream.concat(Stream.of(group.purpose()), group.types().stream()))
                            .toList());
        });
    }

    @Test
    @Tag(Tags.SLOW)
    void recommendedTypesAndExamplesUseNoInternalType() {
        List<String> recommended =
                groups().stream().flatMap(group -> group.types().stream()).toList();
        List<JavaClass> classes = List.copyOf(MainClasses.ALL);
        List<JavaClass> internal = classes.stream()
                .filter(type -> type.isAnnotatedWith(Internal.class))
                .toList();
        assertThat(internal).isNotEmpty();

        assertThat(classes.stream()
                        .filter(type -> recommended.contains(type.getSimpleName()) && type.isTopLevelClass())
                        .flatMap(type -> type.getMethods().stream())
                        .filter(EmbeddersTypesTest::isPublicApi))
                .isNotEmpty()
                .allSatisfy(method -> assertThat(method.getAllInvolvedRawTypes())
                        .as(method.getFullName())
                        .noneMatch(internal::contains));
        assertThat(TREE.main().stream().filter(file -> file.path().startsWith("examples")))
                .isNotEmpty()
                .allSatisfy(file -> assertThat(internal)
                        .as(file.name())
                        .noneMatch(type -> file.text().contains(type.getName() + ";")));
    }

    private static boolean isPublicApi(JavaMethod method) {
        return method.getModifiers().contains(JavaModifier.PUBLIC)
                && !method.isAnnotatedWith(Deprecated.class)
                && !method.isAnnotatedWith(Internal.class);
    }
}
