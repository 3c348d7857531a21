package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.HouseRules;
import io.otedama.testkit.Tags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Conventions that hold for every source file and page of the repository. */
@Tag(Tags.SLOW)
class TidyTest {
    private static final SourceTree TREE = SourceTree.ofRepository();
    private static final List<JavaSource> MAIN = TREE.main();
    private static final List<JavaSource> TESTS = TREE.tests();

    private static Stream<JavaSource> all() {
        return Stream.concat(MAIN.stream(), TESTS.stream());
    }

    private static Set<String> names(Stream<JavaSource> sources) {
        return sources.map(JavaSource::name).collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void sourceTreeScanFindsAllModules() {
        assertThat(MAIN).hasSizeGreaterThan(100);
        assertThat(names(TESTS.stream())).contains("TidyTest");
        assertThat(TREE.modules())
                .contains(
                        "otedama-core",
                        "otedama-gateway",
                        "otedama-node",
                        "otedama-pool",
                        "testing/otedama-regtest",
                        "otedama-storage",
                        "otedama-stratum",
                        "examples");
    }

    @Test
    void everyMainPackageHasExactlyOnePackageInfo() {
        Map<Boolean, List<Path>> pages = MAIN.stream()
                .filter(file -> !file.name().equals("module-info"))
                .collect(Collectors.partitioningBy(
                        file -> file.name().equals("package-info"),
                        Collectors.mapping(TidyTest::packageOf, Collectors.toList())));
        assertThat(pages.get(true)).doesNotHaveDuplicates().containsAll(pages.get(false));
    }

    /** A sample is a program of its own, so its packages keep its folder in their names. */
    private static Path packageOf(JavaSource file) {
        String folder = file.path().resolveSibling("").toString();
        return Path.of(folder.replaceFirst("^(testing/)?[^/]+/src/main/java/", ""));
    }

    @Test
    void fileNamesHaveNoBannedSuffix() {
        assertThat(names(all().filter(file ->
                        HouseRules.BANNED_SUFFIX.matcher(file.name()).matches())))
                .isEmpty();
    }

    @Test
    void noTabs() {
        assertThat(names(all().filter(file -> file.text().contains("\t")))).isEmpty();
    }

    @Test
    void noUnfinishedWorkMarkers() {
        assertThat(TREE.occurrences(Pattern.compile("\\b(TO" + "DO|FIX" + "ME|X" + "XX)\\b")))
                .isEmpty();
    }

    @Test
    void noAbsolutePathsOfDeveloperHosts() {
        assertThat(TREE.occurrences(Pattern.compile("(?<![\\w.}-])/(work|t" + "mp|ho" + "me|root|Users)/\\S*")))
                .isEmpty();
    }

    @Test
    void noIssueTrackerReferences() {
        assertThat(TREE.occurrences(Pattern.compile("(?i)\\bissues?[ /]*#?\\d+|\\bissue\\s*#")))
                .isEmpty();
    }

    @Test
    void testsWaitForEventsAndDoNotSleep() {
        assertThat(names(TESTS.stream().filter(code("\\bThread\\s*\\.\\s*sleep|TimeUnit\\.\\w+\\.sleep"))))
                .isEmpty();
    }

    @Test
    void noTestIsDisabled() {
        assertThat(names(TESTS.stream().filter(code("@[\\w.]*Disabled\\w*|\\bassum(e|ing)\\w*\\(|\\bAssumptions\\."))))
                .as("only the search for a real node, browser or compiler may skip a test, and not where CI=true")
                .containsExactly("MissingTool", "RealBrowser", "RealNode");
    }

    private static Predicate<JavaSource> code(String pattern) {
        Pattern compiled = Pattern.compile(pattern);
        return file -> compiled.matcher(file.code()).find();
    }

    @Test
    void everyModuleHasAReadme() {
        assertThat(TREE.modules().stream()
                        .filter(module -> Files.isDirectory(TREE.root().resolve(module)))
                        .filter(module ->
                                !Files.exists(TREE.root().resolve(module).resolve("README.md"))))
                .isEmpty();
    }

    /** The install page says where the command is. Released output lines keep the old name. */
    @Test
    void everyPageSpellsTheCommandTheSame() {
        Pattern other = Pattern.compile("(?:-jar \\S*otedama-pool\\.jar|bin/otedama|(?<!-pl )(?<![\\w/])otedama-pool)"
                + " (?!replica join …|VERSION)[a-zA-Z]+");

        assertThat(TREE.pages().stream()
                        .flatMap(page -> Stream.concat(
                                        page.code().stream(),
                                        page.blocks().stream().map(ManualPage.Block::text))
                                .flatMap(code -> other.matcher(code).results())
                                .map(found -> page.path() + ": " + found.group())))
                .as("commands that are not spelled otedama")
                .isEmpty();
    }

    @Test
    void documentedCommandsReferToExistingFiles() {
        List<String> broken = new ArrayList<>();
        for (ManualPage page : TREE.pages()) {
            page.commands().stream()
                    .flatMap(TidyTest::filesIn)
                    .filter(file -> !Files.exists(TREE.root().resolve(file)))
                    .forEach(file -> broken.add(page.path() + " runs " + file));
        }
        assertThat(broken).isEmpty();
    }

    /** Returns the scripts, modules and jars in a command. For a jar that is not built yet, returns its module. */
    private static Stream<String> filesIn(String command) {
        Pattern file = Pattern.compile(
                "(?:^|\\s)(?:\\./)?(?<built>[\\w-]+)/target/\\S+|\\s-pl\\s+(?<module>[\\w/-]+)|(?:^|\\s)\\./(?<script>[\\w./-]+)");
        return file.matcher(command)
                .results()
                .flatMap(found -> Stream.of(1, 2, 3).map(found::group).filter(name -> name != null));
    }
}
