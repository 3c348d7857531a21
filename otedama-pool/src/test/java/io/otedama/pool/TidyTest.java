package io.otedama.pool;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.HouseRules;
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
import org.junit.jupiter.api.Test;

/**
 * The style, executable. What is too big today is listed with its reason; the lists only shrink: an entry that is no
 * longer needed fails the test, and so does one that was forgotten.
 */
class TidyTest {
    private static final int MAX_MAIN_LINES = 500;
    private static final int MAX_TEST_LINES = 500;
    private static final int MAX_METHOD_LINES = 40;

    /** Of the main code of all modules, without comments and blanks. Whoever raises it says why in the commit. */
    private static final long MAX_LINES_OF_CODE = 109_293;

    /** Longer than their kind may be: file name without {@code .java}, and why. */
    private static final Map<String, String> LONG_FILES = Map.of();

    /** Longer than a method may be: {@code Type.method}, and why. */
    private static final Map<String, String> LONG_METHODS = Map.of(
            "ScryptMix.xorSalsa8", "the Salsa20/8 core written out, so that its sixteen words stay in registers",
            "ClientHandshakeTest.everythingAskedForComesInTheUsualOrder", "one conversation, read from top to bottom",
            "TemplateParserTest.contradictions", "a table of cases, one line or two each",
            "WalletCallsTest.paysWithATxidThatIsKnownBeforeItIsSent", "one payment, read from top to bottom");

    private static final int MAX_PACKAGE_FILES = 30;

    /** With more files than one looks through: package, and why. */
    private static final Map<String, String> LARGE_PACKAGES = Map.ofEntries(
            entry("io.otedama", "the front door: whoever embeds a pool looks here, and its types are promised"),
            entry(
                    "io.otedama.accounting",
                    "one state machine: its parts call each other, and two of them are called from outside"),
            entry(
                    "io.otedama.node.regtest",
                    "a whole daemon in one JVM, of which nine types are seen; they lie in its middle"),
            entry("io.otedama.node.rpc", "most types are promised where they are"),
            entry("io.otedama.security", "most types are promised where they are"),
            entry(
                    "io.otedama.spi",
                    "every interface to the world outside, and the records that cross it, all of them promised"),
            entry("io.otedama.storage.journal", "files of one format, whose promised types lie in its middle"),
            entry("io.otedama.stratum.client", "most types are promised where they are"));

    private static final int MAX_VALUES = 8;

    /** What takes a list of any length. */
    private static final Set<String> LISTS = Set.of("of", "ofEntries", "format", "printf", "ranges", "group");

    /** Called with more values than anybody can tell apart by their places: why, and what. */
    private static final Map<String, Set<String>> MANY_VALUES = Map.of(
            "a public constructor that is promised",
            Set.of(
                    "BlockStatement",
                    "ChainRules",
                    "CustomWork",
                    "DetectionConfig",
                    "Firmware",
                    "GuardConfig",
                    "HttpLimits",
                    "LedgerSnapshot",
                    "MergedCoinStatus",
                    "Network",
                    "PaymentPolicy",
                    "PoolSnapshot",
                    "SessionTerms",
                    "SharePipeline",
                    "StoreBatch",
                    "StratumConfig",
                    "StratumLimits",
                    "TemplateProviderConfig",
                    "WorkerSample",
                    "WorkerSnapshot"),
            "a builder, or a record's own defaults and changes, in the order of its components",
            Set.of("NodeTiming", "PoolConfig", "PoolSettings"),
            "an answer of the HTTP API, whose fields stand in the order of its JSON",
            Set.of("BlockView", "MergedView", "PoolView", "WorkerView"),
            "the fields of a message or a table's row, in the order in which they are written",
            Set.of(
                    "Figures",
                    "JmhScore",
                    "NewTemplate",
                    "PoolReport",
                    "SetCustomMiningJob",
                    "SetupConnection",
                    "add",
                    "encode"));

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
    void theTreeIsSeen() {
        assertThat(MAIN).hasSizeGreaterThan(100);
        assertThat(names(TESTS.stream())).contains("TidyTest");
        assertThat(TREE.modules())
                .contains(
                        "otedama-core",
                        "otedama-gateway",
                        "otedama-node",
                        "otedama-pool",
                        "otedama-regtest",
                        "otedama-storage",
                        "otedama-stratum",
                        "examples");
    }

    @Test
    void filesAreShort() {
        Predicate<JavaSource> tooLong =
                file -> file.lines() > (file.path().startsWith(mainOf(file)) ? MAX_MAIN_LINES : MAX_TEST_LINES);
        assertThat(names(all().filter(tooLong)))
                .as("files with more than %d lines (tests %d)", MAX_MAIN_LINES, MAX_TEST_LINES)
                .isEqualTo(new TreeSet<>(LONG_FILES.keySet()));
    }

    @Test
    void mainCodeStaysBelowItsCeiling() {
        assertThat(MAIN.stream().mapToLong(JavaSource::linesOfCode).sum())
                .as(
                        "lines of main code. Remove as many as you add, or raise MAX_LINES_OF_CODE and say why in the commit")
                .isLessThanOrEqualTo(MAX_LINES_OF_CODE);
    }

    private static Path mainOf(JavaSource file) {
        return file.path().getName(0).resolve("src/main");
    }

    @Test
    void methodsAreShort() {
        Set<String> tooLong = new TreeSet<>();
        all().forEach(file -> file.methods().stream()
                .filter(method -> method.lines() > MAX_METHOD_LINES)
                .forEach(method -> tooLong.add(file.name() + "." + method.name())));
        assertThat(tooLong)
                .as("methods with more than %d lines", MAX_METHOD_LINES)
                .isEqualTo(new TreeSet<>(LONG_METHODS.keySet()));
    }

    /** Fill a record by the names of its components, or give what belongs together a record of its own. */
    @Test
    void noCallHasMoreValuesThanTheirPlacesTell() {
        Set<String> tooMany = new TreeSet<>();
        MAIN.forEach(file -> file.callsWithMoreThan(MAX_VALUES).stream()
                .map(name -> name.equals("this") ? file.name() : name)
                .filter(name -> !LISTS.contains(name))
                .forEach(tooMany::add));
        assertThat(tooMany)
                .as("called with more than %d values", MAX_VALUES)
                .isEqualTo(MANY_VALUES.values().stream()
                        .flatMap(Set::stream)
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    @Test
    void everyExceptionHasAReason() {
        assertThat(Stream.concat(
                        Stream.of(LONG_FILES, LONG_METHODS, LARGE_PACKAGES).flatMap(list -> list.values().stream()),
                        MANY_VALUES.keySet().stream()))
                .allSatisfy(reason -> assertThat(reason).hasSizeGreaterThan(20));
    }

    @Test
    void everyMainPackageIsExplainedOnce() {
        Map<Boolean, List<Path>> pages = MAIN.stream()
                .filter(file -> !file.name().equals("module-info"))
                .collect(Collectors.partitioningBy(
                        file -> file.name().equals("package-info"),
                        Collectors.mapping(TidyTest::packageOf, Collectors.toList())));
        assertThat(pages.get(true)).doesNotHaveDuplicates().containsAll(pages.get(false));
    }

    /** Whoever looks for a class reads one short list. */
    @Test
    void packagesAreShort() {
        Map<String, Long> files = MAIN.stream()
                .collect(Collectors.groupingBy(
                        file -> packageOf(file).toString().replace('/', '.'), Collectors.counting()));
        assertThat(files.entrySet().stream()
                        .filter(found -> found.getValue() > MAX_PACKAGE_FILES)
                        .map(Map.Entry::getKey))
                .as("packages with more than %d files", MAX_PACKAGE_FILES)
                .containsExactlyInAnyOrderElementsOf(LARGE_PACKAGES.keySet());
    }

    private static Path packageOf(JavaSource file) {
        return mainOf(file)
                .resolve("java")
                .relativize(file.path().resolveSibling(""))
                .normalize();
    }

    @Test
    void namesSayTheRole() {
        assertThat(names(all().filter(file ->
                        HouseRules.BANNED_SUFFIX.matcher(file.name()).matches())))
                .isEmpty();
    }

    @Test
    void noTabs() {
        assertThat(names(all().filter(file -> file.text().contains("\t")))).isEmpty();
    }

    @Test
    void nothingIsLeftForLater() {
        assertThat(TREE.occurrences(Pattern.compile("\\b(TO" + "DO|FIX" + "ME|X" + "XX)\\b")))
                .isEmpty();
    }

    @Test
    void nothingKnowsADevelopersMachine() {
        assertThat(TREE.occurrences(Pattern.compile("(?<![\\w.}-])/(work|t" + "mp|ho" + "me|root|Users)/\\S*")))
                .isEmpty();
    }

    @Test
    void nothingNeedsATrackerToBeUnderstood() {
        assertThat(TREE.occurrences(Pattern.compile("(?i)\\bissues?[ /]*#?\\d+|\\bissue\\s*#")))
                .isEmpty();
    }

    @Test
    void testsWaitForEventsAndDoNotSleep() {
        assertThat(names(TESTS.stream().filter(code("\\bThread\\s*\\.\\s*sleep|TimeUnit\\.\\w+\\.sleep"))))
                .isEmpty();
    }

    @Test
    void noTestIsSwitchedOff() {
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

    @Test
    void pagesRunWhatExists() {
        List<String> broken = new ArrayList<>();
        for (ManualPage page : TREE.pages()) {
            page.commands().stream()
                    .flatMap(TidyTest::filesIn)
                    .filter(file -> !Files.exists(TREE.root().resolve(file)))
                    .forEach(file -> broken.add(page.path() + " runs " + file));
        }
        assertThat(broken).isEmpty();
    }

    /** A longer one nobody reads to its end. What belongs to one module stands in its README. */
    @Test
    void theManualIsShort() {
        long words = TREE.pages().stream()
                .filter(page -> page.path().startsWith("docs") || page.path().equals(Path.of("README.md")))
                .mapToLong(page -> page.text().strip().split("\\s+").length)
                .sum();
        assertThat(words).as("words, as wc -w counts them").isBetween(10_000L, 40_000L);
    }

    /** Scripts, modules and jars in a command; of a jar that is yet to be built, its module. */
    private static Stream<String> filesIn(String command) {
        Pattern file = Pattern.compile(
                "(?:^|\\s)(?:\\./)?(?<built>[\\w-]+)/target/\\S+|\\s-pl\\s+(?<module>[\\w-]+)|(?:^|\\s)\\./(?<script>[\\w./-]+)");
        return file.matcher(command)
                .results()
                .flatMap(found -> Stream.of(1, 2, 3).map(found::group).filter(name -> name != null));
    }
}
