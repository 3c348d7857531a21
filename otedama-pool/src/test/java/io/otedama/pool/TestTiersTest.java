package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import java.io.BufferedReader;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.suite.api.SelectClasses;

/** No test drops out of the build through a misspelt tag or class name, in its source or in the root POM. */
@Tag(Tags.SLOW)
class TestTiersTest {
    private static final SourceTree TREE = SourceTree.ofRepository();
    private static final List<JavaSource> TESTS = TREE.tests();
    private static final String POM = SourceTree.read(TREE.root().resolve("pom.xml"));

    private static final Pattern TAG_ANNOTATION = Pattern.compile("@(?:[\\w.]+\\.)?Tag\\s*\\(([^)]*)\\)");
    private static final Pattern TEST_METHOD =
            Pattern.compile("@(Test|ParameterizedTest|RepeatedTest|TestFactory|FuzzTest)\\b");
    private static final Pattern TAG_EXPRESSION = Pattern.compile("<(?:groups|tags\\.[\\w.]+)>([^<]*)<");

    private static final Set<String> CONSTANTS =
            Arrays.stream(Tags.class.getFields()).map(Field::getName).collect(Collectors.toSet());

    @Test
    void testsUseEveryDefinedTagAndNoOther() {
        assertThat(TESTS.stream().flatMap(TestTiersTest::tagArguments).collect(Collectors.toSet()))
                .as("the arguments of @Tag, each of which must be a constant of Tags")
                .containsExactlyInAnyOrderElementsOf(
                        CONSTANTS.stream().map(name -> "Tags." + name).toList());
    }

    @Test
    void rootPomUsesEveryDefinedTagAndNoOther() throws ReflectiveOperationException {
        Set<String> inPom = TAG_EXPRESSION
                .matcher(POM)
                .results()
                .flatMap(expression -> Stream.of(expression.group(1).split("\\|", -1)))
                .map(String::strip)
                .filter(tag -> !tag.startsWith("${"))
                .collect(Collectors.toSet());

        assertThat(inPom)
                .containsExactlyInAnyOrderElementsOf(
                        CONSTANTS.stream().map(TestTiersTest::tagOf).toList());
        for (String constant : CONSTANTS) {
            assertThat(Tags.class.getField(constant).get(null)).isEqualTo(tagOf(constant));
        }
    }

    @Test
    void ciLeavesOutOnlyLongAndManualTests() {
        assertThat(TREE.root().resolve(".ci/run"))
                .content()
                .contains(
                        "./mvnw -B -Plint,ci,release clean deploy -Dgpg.skip -Dmaven.install.skip \"${order[@]}\" \"$@\"");
        assertThat(POM)
                .containsPattern("<id>ci</id>\\s*<properties>\\s*<tags.excluded>long \\| manual</tags.excluded>");
    }

    @Test
    void pomExcludesExactlyTheMembersOfTheSuite() {
        List<String> members = Stream.of(
                        StructureTest.class.getAnnotation(SelectClasses.class).value())
                .map(Class::getSimpleName)
                .toList();

        assertThat(words("otedama-pool/pom.xml", "<exclude>(?:io/otedama/pool/)?([^<]*?)(?:\\.java)?<"))
                .containsExactlyInAnyOrderElementsOf(members);
        assertThat(names(testClasses().filter(file -> file.code().contains("MainClasses."))))
                .as("the tests that import the main classes, which belong in StructureTest")
                .isSubsetOf(members);
    }

    @Test
    void everyManualTestIsInAPartAndEveryLongTestInOneWeeklyPart() throws Exception {
        Process script = new ProcessBuilder(
                        "bash", TREE.root().resolve(".ci/long").toString(), "--list")
                .redirectErrorStream(true)
                .start();
        Map<String, List<String>> parts = new TreeMap<>();
        try (BufferedReader output = script.inputReader()) {
            output.lines()
                    .map(line -> line.split(" ", 2))
                    .forEach(row -> parts.computeIfAbsent(row[0], part -> new ArrayList<>())
                            .add(row[1]));
        }

        assertThat(script.waitFor()).isZero();
        assertThat(words(".ci/long-parts", "\nparts=\\(([^)]*)")).containsExactlyInAnyOrderElementsOf(parts.keySet());
        assertThat(parts.values().stream().flatMap(List::stream))
                .as("the tests of .ci/long-parts")
                .containsAll(paths(testClasses().filter(file -> file.name().matches(".*(Check|Measurement)"))));

        List<String> weekly = words(".github/workflows/verify.yml", "'schedule' && '\\[\"([^]]*)");
        assertThat(parts.keySet()).containsAll(weekly);
        parts.keySet().retainAll(weekly);
        assertThat(parts.remove("publishing")).isNotEmpty();
        assertThat(parts.remove("rounds"))
                .as("the tests that call SeededRandom.rounds, which a fixture must leave to them")
                .containsAll(paths(TESTS.stream().filter(file -> file.code().contains("SeededRandom.rounds"))));
        assertThat(parts.values().stream().flatMap(List::stream))
                .containsExactlyInAnyOrderElementsOf(
                        paths(TESTS.stream().filter(file -> tagArguments(file).anyMatch("Tags.LONG"::equals))));
    }

    /** The words that the pattern's group matches in a file. */
    private static List<String> words(String file, String pattern) {
        return Pattern.compile(pattern)
                .matcher(SourceTree.read(TREE.root().resolve(file)))
                .results()
                .flatMap(match -> Pattern.compile("\\W+").splitAsStream(match.group(1)))
                .toList();
    }

    private static List<String> paths(Stream<JavaSource> files) {
        return files.map(file -> file.path().toString()).toList();
    }

    @Test
    void checksAndMeasurementsAreTheOnlyManualTests() {
        assertThat(names(TESTS.stream().filter(file -> tagArguments(file).anyMatch("Tags.MANUAL"::equals))))
                .containsExactlyInAnyOrderElementsOf(
                        names(testClasses().filter(file -> file.name().matches(".*(Check|Measurement)"))));
    }

    @Test
    void everyTestClassHasANameThatSurefireOrFailsafeFinds() {
        assertThat(names(testClasses())).isNotEmpty().allMatch(name -> name.matches(".*(Test|IT|Check|Measurement)"));
    }

    private static Stream<JavaSource> testClasses() {
        return TESTS.stream()
                .filter(file -> TEST_METHOD.matcher(file.code()).find())
                .filter(file -> !file.code().contains("abstract class " + file.name()));
    }

    private static Stream<String> tagArguments(JavaSource file) {
        return TAG_ANNOTATION
                .matcher(file.code())
                .results()
                .map(annotation -> file.text().substring(annotation.start(1), annotation.end(1)));
    }

    private static String tagOf(String constant) {
        return constant.toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static List<String> names(Stream<JavaSource> files) {
        return files.map(JavaSource::name).toList();
    }
}
