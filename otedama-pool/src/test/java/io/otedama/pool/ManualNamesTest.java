package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every package, test and file that the manual mentions in backticks exists. */
@Tag(Tags.SLOW)
class ManualNamesTest {
    private static final SourceTree TREE = SourceTree.ofRepository();

    /** {@code io.otedama.spi}, {@code io.otedama.Pool}. */
    private static final Pattern QUALIFIED = Pattern.compile("io\\.otedama(\\.\\w+)*");

    /** {@code MinerSessionTest}, {@code MinerSessionTest#rule18_*}, but not {@code NODE_CHAIN_SPLIT}. */
    private static final Pattern TEST = Pattern.compile("((?=\\w*[a-z])\\w+(?:Test|IT|Contract))(?:#(\\w+)(\\*?))?");

    /** Matches {@code benchmarks/results} and {@code examples/pool.yaml}, but not build output. */
    private static final Pattern FILE = Pattern.compile("([\\w.-]+)/(?!target\\b)[\\w./-]*");

    /** {@code rule18_…}, {@code Rule21BansTest}. */
    private static final Pattern RULE = Pattern.compile("^[rR]ule(\\d+)");

    private static final Pattern DIAGRAM = Pattern.compile("(?s)<pre>.*?</pre>|```.*?```");

    /**
     * Matches names such as {@code BlockTracker}. The inner capitals distinguish an identifier from an ordinary word.
     */
    private static final Pattern NAME = Pattern.compile("\\b[A-Z][a-z0-9]+(?:[A-Z][a-z0-9]*)+\\b");

    /** Names in diagrams that are not in any module's sources: external terms and separately compiled code. */
    private static final Set<String> EXTERNAL_NAMES = Set.of(
            "AuxPoW",
            "BouncyCastle",
            "ChaCha20",
            "ClientHello",
            "DigiByte",
            "EncryptAndHash",
            "MiB",
            "MixHash",
            "MixKey",
            "SubmitShares",
            "VectorScryptMix");

    private static final Map<String, JavaSource> TESTS =
            testsAndContracts().collect(Collectors.toMap(JavaSource::name, Function.identity(), (one, other) -> one));

    @Test
    void everyNameInTheManualExists() {
        List<String> unknown = new ArrayList<>();
        for (ManualPage page : TREE.pages()) {
            page.code().stream()
                    .filter(name -> !exists(name))
                    .forEach(name -> unknown.add(page.path() + " names " + name));
        }
        assertThat(unknown).isEmpty();
    }

    @Test
    void everyRuleInATestNameIsDocumented() {
        String page = page("docs/contributing/rules.md").text();
        TreeSet<Integer> named = testsAndContracts()
                .flatMap(file -> Stream.concat(
                        Stream.of(file.name()), file.methods().stream().map(JavaSource.Method::name)))
                .map(RULE::matcher)
                .filter(Matcher::find)
                .map(found -> Integer.valueOf(found.group(1)))
                .collect(Collectors.toCollection(TreeSet::new));
        assertThat(named).hasSizeGreaterThan(25).allMatch(rule -> page.contains("\n| " + rule + " | **"));
    }

    /**
     * Covers the diagrams in package documentation and on the architecture page. A rename shows up as a name that no
     * source contains.
     */
    @Test
    void everyNameInADiagramExists() {
        Set<String> identifiers = Stream.concat(TREE.main().stream(), TREE.tests().stream())
                .flatMap(file -> NAME.matcher(file.code()).results())
                .map(MatchResult::group)
                .collect(Collectors.toCollection(() -> new HashSet<>(EXTERNAL_NAMES)));
        List<String> unknown = new ArrayList<>();
        Stream.concat(
                        TREE.main().stream()
                                .filter(file -> file.name().equals("package-info"))
                                .map(JavaSource::text),
                        Stream.of(page("docs/contributing/architecture.md").text()))
                .flatMap(text -> DIAGRAM.matcher(text).results())
                .flatMap(diagram -> NAME.matcher(diagram.group()).results())
                .map(MatchResult::group)
                .filter(name -> !identifiers.contains(name) && !identifiers.contains(name.replaceFirst("s$", "")))
                .forEach(unknown::add);
        assertThat(unknown).isEmpty();
    }

    private static Stream<JavaSource> testsAndContracts() {
        return Stream.concat(
                TREE.tests().stream(),
                TREE.main().stream().filter(file -> file.path().getParent().endsWith("contract")));
    }

    private static ManualPage page(String path) {
        return TREE.pages().stream()
                .filter(page -> page.path().equals(Path.of(path)))
                .findAny()
                .orElseThrow();
    }

    private static boolean exists(String name) {
        Matcher test = TEST.matcher(name);
        if (test.matches()) {
            return hasTest(test.group(1), test.group(2), test.group(3));
        }
        if (QUALIFIED.matcher(name).matches()) {
            return isQualifiedName(name);
        }
        Matcher file = FILE.matcher(name);
        return !file.matches()
                || !Files.isDirectory(TREE.root().resolve(file.group(1)))
                || Files.exists(TREE.root().resolve(name));
    }

    private static boolean hasTest(String type, String method, String wildcard) {
        JavaSource source = TESTS.get(type);
        return source != null
                && (method == null
                        || source.methods().stream()
                                .map(JavaSource.Method::name)
                                .anyMatch(
                                        found -> wildcard.isEmpty() ? found.equals(method) : found.startsWith(method)));
    }

    /** Returns whether this is the name of a package, a class or a flight recorder event. */
    private static boolean isQualifiedName(String name) {
        Path path = Path.of(name.replace('.', '/'));
        return Stream.concat(TREE.main().stream(), TREE.tests().stream())
                .anyMatch(file -> file.path().getParent().endsWith(path)
                        || file.path().endsWith(path + ".java")
                        || file.text().contains("@Name(\"" + name + "\")"));
    }
}
