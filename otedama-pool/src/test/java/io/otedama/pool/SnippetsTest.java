package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.util.JavacTask;
import io.otedama.pool.ManualPage.Block;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every block of Java in the manual compiles against the modules as they are, and uses nothing that is deprecated
 * or {@linkplain ShownApi hidden}.
 *
 * <ul>
 *   <li>A block with a type at the beginning of a line is a file of its own, with all its imports.
 *   <li>Any other block is statements. They see every type that the modules export and those of a few packages of the
 *       JDK, and the variables of {@link Given}. Imports may precede them.
 *   <li>{@code …} marks omitted code and is removed. The last semicolon may be omitted too.
 * </ul>
 */
@Tag(Tags.SLOW)
class SnippetsTest {
    private static final SourceTree TREE = SourceTree.ofRepository();
    private static final Pattern TYPE =
            Pattern.compile("(?m)^(?:(?:public|final|abstract|sealed) )*(?:class|interface|record|enum) (\\w+)");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import [^;]+;");
    private static final Pattern PACKAGE = Pattern.compile("(?m)^package ");
    private static final Pattern NOT_EXPORTED = Pattern.compile(
            "io\\.otedama\\.(internal|accounting|recovery|outcome|pool(?!\\.embed)|examples|spring|bench).*|com\\.example\\..*");
    private static final List<String> JDK_PACKAGES =
            List.of("java.math", "java.net", "java.nio.file", "java.security", "java.time", "java.util");

    /** Its snippets need Spring, so {@code StarterTest} compares them with the sample instead. */
    private static final String STARTER = "docs/library/spring-boot.md";

    /** Its snippet needs JMH, so {@code OwnSuiteIT} compiles and runs it instead. */
    private static final String BENCHMARKS = "docs/library/write-a-benchmark.md";

    /** Hidden types whose examples must still compile. */
    private static final List<String> HIDDEN_ENTRY_POINTS = List.of(
            "io.otedama.p2p.Federation",
            "io.otedama.stratum.client.sv2.Sv2Client",
            "io.otedama.stratum.upstream.StratumUpstream");

    private static final Pattern EXAMPLE = Pattern.compile("(?s)<pre>\\{@code\\R(.*?)}</pre>");

    @Test
    void theJavadocOverviewAndItsEntryPointsHaveExamplesThatCompile() throws IOException {
        assertThat(ShownApi.entryPoints()).hasSizeGreaterThan(5);
        Stream<Path> files = Stream.concat(
                Stream.of(ShownApi.OVERVIEW), ShownApi.entryPoints().stream().map(ShownApi.SOURCES::get));

        assertThat(compile(examplesIn(files))).isEqualTo(Problems.NONE);
    }

    @Test
    void theExamplesOfHiddenTypesCompile() throws IOException {
        assertThat(compile(examplesIn(HIDDEN_ENTRY_POINTS.stream().map(ShownApi.SOURCES::get)))
                        .errors())
                .isEmpty();
    }

    private static List<Snippet> examplesIn(Stream<Path> files) {
        String imports = imports();
        List<Snippet> snippets = new ArrayList<>();
        for (Path file : files.toList()) {
            String source = SourceTree.read(file);
            Matcher example = EXAMPLE.matcher(source);
            assertThat(example.find()).as("an example in %s", file).isTrue();
            Block block = new Block(1, "java", example.group(1).replaceAll("(?m)^ \\* ?", ""));
            snippets.add(Snippet.of(new ManualPage(TREE.root().relativize(file), source), block, imports));
        }
        return snippets;
    }

    private static String imports() {
        return Stream.concat(exported(), JDK_PACKAGES.stream())
                .map(name -> "import " + name + ".*; ")
                .collect(Collectors.joining());
    }

    @Test
    void everySnippetCompiles() throws IOException {
        String imports = imports();
        List<Snippet> snippets = new ArrayList<>();
        for (ManualPage page : TREE.pages()) {
            for (Block block : page.blocks()) {
                if (block.language().equals("java")
                        && !page.path().endsWith(STARTER)
                        && !page.path().endsWith(BENCHMARKS)) {
                    snippets.add(Snippet.of(page, block, imports));
                }
            }
        }
        assertThat(snippets).hasSizeGreaterThan(5);
        assertThat(compile(snippets)).isEqualTo(Problems.NONE);
    }

    private static Stream<String> exported() {
        return TREE.main().stream()
                .filter(file -> file.name().equals("package-info"))
                .map(file -> file.text().replaceFirst("(?s).*\\Rpackage ([\\w.]+);.*", "$1"))
                .filter(name -> !NOT_EXPORTED.matcher(name).matches());
    }

    private record Problems(List<String> errors, Set<String> hiddenUses) {
        static final Problems NONE = new Problems(List.of(), Set.of());
    }

    private static Problems compile(List<Snippet> snippets) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
        List<String> options = List.of(
                "-proc:none", "-Xlint:deprecation,removal", "-classpath", System.getProperty("java.class.path"));
        JavacTask task = (JavacTask) compiler.getTask(null, null, found, options, null, snippets);
        Set<String> hidden = ShownApi.hiddenUses(task);
        Stream<String> errors = found.getDiagnostics().stream()
                .filter(problem -> problem.getSource() instanceof Snippet)
                .map(SnippetsTest::describe);
        return new Problems(errors.toList(), hidden);
    }

    private static String describe(Diagnostic<? extends JavaFileObject> problem) {
        Snippet snippet = (Snippet) problem.getSource();
        return snippet.page + ":" + (snippet.line + problem.getLineNumber() - 1) + " "
                + problem.getMessage(Locale.ROOT).replaceAll("\\s+", " ");
    }

    /** An in-memory source file whose line numbers match those of its block. */
    private static final class Snippet extends SimpleJavaFileObject {
        private final String page;
        private final int line;
        private final String source;

        private Snippet(String page, int line, String directory, String type, String source) {
            super(URI.create("string:///" + directory + "/" + type + ".java"), Kind.SOURCE);
            this.page = page;
            this.line = line;
            this.source = source;
        }

        static Snippet of(ManualPage page, Block block, String imports) {
            String name = page.path().toString();
            String packageName = "manual." + name.replaceAll("\\W", "_") + "_" + block.line();
            String text = block.text().replace("…", "");
            Matcher type = TYPE.matcher(text);
            if (type.find()) {
                String packageDeclaration = PACKAGE.matcher(text).find() ? "" : "package " + packageName + "; ";
                return new Snippet(name, block.line(), packageName, type.group(1), packageDeclaration + text);
            }
            String snippetImports = IMPORT.matcher(text)
                    .results()
                    .map(found -> found.group() + " ")
                    .collect(Collectors.joining());
            String source = "package " + packageName + "; " + imports + snippetImports + "class Snippet extends "
                    + Given.class.getName() + " { void show() throws Exception { "
                    + IMPORT.matcher(text).replaceAll("") + "\n; } }";
            return new Snippet(name, block.line(), packageName, "Snippet", source);
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return source;
        }
    }
}
