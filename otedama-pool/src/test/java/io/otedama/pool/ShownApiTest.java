package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.doctree.DocCommentTree;
import com.sun.source.doctree.DocTree;
import com.sun.source.doctree.ParamTree;
import com.sun.source.doctree.ReferenceTree;
import com.sun.source.doctree.ValueTree;
import com.sun.source.util.DocTreePath;
import com.sun.source.util.DocTreePathScanner;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;
import javax.lang.model.util.ElementFilter;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The {@linkplain ShownApi shown API} is documented, complete in itself, and enough for the samples. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tags.SLOW)
class ShownApiTest {
    private static final SourceTree TREE = SourceTree.ofRepository();

    private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    private final StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
    private DocTrees trees;
    private List<Element> shown;

    @BeforeAll
    void readTheSources() throws IOException {
        JavacTask task = task(ShownApi.SOURCES.values());
        trees = DocTrees.instance(task);
        task.parse();
        shown = ShownApi.SOURCES.keySet().stream()
                .sorted()
                .map(task.getElements()::getTypeElement)
                .filter(Objects::nonNull)
                .flatMap(ShownApiTest::shownParts)
                .toList();
        assertThat(shown.stream().map(ShownApi::nameOf))
                .contains("io.otedama.Pool#start()", "io.otedama.spring.OtedamaCustomizer")
                .doesNotContain("io.otedama.Pool#activityLog()", "io.otedama.pipeline.SharePipeline");
    }

    @AfterAll
    void closeTheJars() throws IOException {
        files.close();
    }

    @Test
    void everyShownTypeAndMemberIsDocumented() {
        assertThat(shown.stream().filter(element -> !isDocumented(element)).map(ShownApi::nameOf))
                .as("Write a comment, with a @param for each component of a record, or mark it @Internal")
                .isEmpty();
    }

    @Test
    void noShownSignatureHasAHiddenType() {
        assertThat(hiddenAmong(element -> signature(element).flatMap(ShownApiTest::typesIn)))
                .as("Show the type, or mark the member @Internal")
                .isEmpty();
    }

    @Test
    void noShownCommentLinksToSomethingHidden() {
        assertThat(hiddenAmong(this::links))
                .as("Readers cannot follow these links. Without parentheses, #name means a private field of that name")
                .isEmpty();
    }

    @Test
    void everyMethodThatAnImplementationNeedsIsShown() {
        assertThat(hiddenAmong(type -> ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                        .filter(ShownApi::isAccessible)
                        .filter(method -> method.getModifiers().contains(Modifier.ABSTRACT))))
                .as("Show the method, or give it a default")
                .isEmpty();
    }

    @Test
    void samplesAndTheirTestsUseOnlyWhatIsShown() throws IOException {
        Map<Path, List<Path>> samples = Stream.concat(TREE.main().stream(), TREE.tests().stream())
                .map(JavaSource::path)
                // examples/src builds and tests the runnable jar, and is not a sample.
                .filter(file -> file.startsWith("examples") && !file.startsWith("examples/src"))
                .filter(file -> !file.endsWith("module-info.java"))
                .collect(Collectors.groupingBy(
                        file -> file.getName(1), Collectors.mapping(TREE.root()::resolve, Collectors.toList())));
        assertThat(samples).containsKeys(Path.of("plain-java"), Path.of("spring-boot"));

        List<String> uses = new ArrayList<>();
        for (List<Path> sample : samples.values()) {
            uses.addAll(ShownApi.hiddenUses(task(sample)));
        }
        assertThat(uses).isEmpty();
    }

    @Test
    void theManualNamesNoHiddenType() {
        Set<String> hidden = notShown(
                TREE.main().stream().filter(file -> isInALibrary(file.path())).map(JavaSource::name));
        assertThat(hidden).contains("PoolConfig", "SharePipeline");

        assertThat(TREE.pages().stream()
                        .filter(ShownApiTest::teaches)
                        .flatMap(page ->
                                namesIn(page).filter(hidden::contains).map(type -> page.path() + " names " + type)))
                .as("Readers cannot find these in the Javadoc. Show the type, or teach one that is shown")
                .isEmpty();
    }

    @Test
    void aModulesReadmeLinksToTheSourceOfAHiddenType() {
        Set<String> hidden =
                notShown(ShownApi.SOURCES.keySet().stream().map(name -> name.substring(name.lastIndexOf('.') + 1)));

        assertThat(TREE.pages().stream()
                        .filter(page -> isInALibrary(page.path()))
                        .flatMap(page -> namesIn(page)
                                .filter(hidden::contains)
                                .filter(type -> !page.text().contains("/" + type + ".java)"))
                                .map(type -> page.path() + " names " + type)))
                .as("Readers cannot find these in the Javadoc. Name a shown type, or link to the source")
                .isEmpty();
    }

    private Set<String> notShown(Stream<String> simpleNames) {
        Set<String> hidden = simpleNames.collect(Collectors.toCollection(HashSet::new));
        shown.forEach(element -> hidden.remove(element.getSimpleName().toString()));
        return hidden;
    }

    /** Returns the words of a page's code spans, and the names of the libraries' sources that it links to. */
    private static Stream<String> namesIn(ManualPage page) {
        return Stream.concat(
                        page.code().stream()
                                .filter(code -> !code.matches("io\\.otedama\\.\\w+")), // a Flight Recorder event
                        page.links().stream().filter(link -> link.matches(".*otedama-[^/]+/src/main/.*\\.java")))
                .flatMap(Pattern.compile("\\W+")::splitAsStream)
                .distinct();
    }

    private static boolean isInALibrary(Path file) {
        return file.toString().matches("(testing/|release/)?otedama-.*");
    }

    /** The page on compatibility lists what is hidden or deprecated, and teaches none of it. */
    private static boolean teaches(ManualPage page) {
        return page.path().toString().matches("README\\.md|docs.(?!contributing|project.compatibility).*");
    }

    @Test
    void hiddenUsesAreFoundEvenWhereALibraryIsMissing(@TempDir Path directory) throws IOException {
        Path sample = Files.writeString(directory.resolve("Sample.java"), """
                import absent.Library;
                class Sample {
                    io.otedama.chain.Hex marked;
                    io.otedama.accounting.Accounting unexported;
                    void use(io.otedama.Pool pool) {
                        pool.start();
                        Library.call(() -> pool.activityLog());
                    }
                }
                """);

        assertThat(ShownApi.hiddenUses(task(List.of(sample))))
                .map(use -> use.replace(sample + " uses io.otedama.", ""))
                .containsExactly("Pool#activityLog()", "accounting.Accounting", "chain.Hex");
    }

    /** Ignores errors, because libraries such as Spring are not on this class path. Their own builds report real ones. */
    private JavacTask task(Collection<Path> sources) {
        List<String> options = List.of(
                "-proc:none",
                "--should-stop=ifError=FLOW",
                "-classpath",
                System.getProperty("java.class.path"),
                "-sourcepath",
                TREE.root().resolve("otedama-spring-boot-starter/src/main/java").toString());
        return (JavacTask)
                compiler.getTask(null, files, error -> {}, options, null, files.getJavaFileObjectsFromPaths(sources));
    }

    private static Stream<Element> shownParts(Element element) {
        return ShownApi.isHidden(element)
                ? Stream.empty()
                : Stream.concat(Stream.of(element), members(element).flatMap(ShownApiTest::shownParts));
    }

    /** Javadoc omits a package-private superclass, and presents its members as those of the subclass. */
    private static Stream<Element> members(Element element) {
        Stream<Element> inherited = element instanceof TypeElement type && isPackagePrivate(type.getSuperclass())
                ? members(((DeclaredType) type.getSuperclass()).asElement())
                : Stream.empty();
        return Stream.concat(element.getEnclosedElements().stream(), inherited);
    }

    private static boolean isPackagePrivate(TypeMirror type) {
        return type instanceof DeclaredType declared && !ShownApi.isAccessible(declared.asElement());
    }

    private Stream<String> hiddenAmong(Function<Element, Stream<? extends Element>> related) {
        return shown.stream()
                .flatMap(element -> related.apply(element)
                        .filter(ShownApi::isHidden)
                        .map(hidden -> ShownApi.nameOf(element) + " -> " + ShownApi.nameOf(hidden)));
    }

    private boolean isDocumented(Element element) {
        if (element.getKind() == ElementKind.RECORD_COMPONENT) {
            DocCommentTree ofRecord = trees.getDocCommentTree(element.getEnclosingElement());
            return ofRecord != null
                    && ofRecord.getBlockTags().stream()
                            .anyMatch(tag -> tag instanceof ParamTree param
                                    && param.getName().getName().contentEquals(element.getSimpleName())
                                    && !param.getDescription().isEmpty());
        }
        DocCommentTree comment = trees.getDocCommentTree(element);
        return isDocumentedElsewhere(element)
                || (comment != null
                        && (!comment.getFullBody().isEmpty()
                                || comment.getBlockTags().stream()
                                        .anyMatch(tag -> tag.getKind() == DocTree.Kind.DEPRECATED)));
    }

    /** Javadoc supplies the text of overriding and generated methods, and of a record's canonical constructor. */
    private boolean isDocumentedElsewhere(Element element) {
        if (!(element instanceof ExecutableElement member)) {
            return false;
        }
        if (member.getKind() == ElementKind.METHOD) {
            return member.getAnnotation(Override.class) != null || trees.getTree(member) == null;
        }
        TypeElement owner = (TypeElement) member.getEnclosingElement();
        return owner.getKind() == ElementKind.RECORD
                && names(member.getParameters()).equals(names(owner.getRecordComponents()));
    }

    private static List<String> names(List<? extends Element> elements) {
        return elements.stream()
                .map(element -> element.getSimpleName().toString())
                .toList();
    }

    private static Stream<TypeMirror> signature(Element element) {
        if (element instanceof TypeElement type) {
            return Stream.concat(Stream.of(type.getSuperclass()), type.getInterfaces().stream())
                    .filter(parent -> !isPackagePrivate(parent));
        }
        if (element.asType() instanceof ExecutableType method) {
            return Stream.of(List.of(method.getReturnType()), method.getParameterTypes(), method.getThrownTypes())
                    .flatMap(List::stream);
        }
        return Stream.of(element.asType());
    }

    private static Stream<Element> typesIn(TypeMirror type) {
        if (type instanceof DeclaredType declared) {
            return Stream.concat(
                    Stream.of(declared.asElement()),
                    declared.getTypeArguments().stream().flatMap(ShownApiTest::typesIn));
        }
        if (type instanceof WildcardType wildcard) {
            return Stream.concat(typesIn(wildcard.getExtendsBound()), typesIn(wildcard.getSuperBound()));
        }
        return type instanceof ArrayType array ? typesIn(array.getComponentType()) : Stream.empty();
    }

    private Stream<Element> links(Element element) {
        DocCommentTree comment = trees.getDocCommentTree(element);
        List<Element> targets = new ArrayList<>();
        if (comment != null) {
            new DocTreePathScanner<Void, Void>() {
                @Override
                public Void visitReference(ReferenceTree reference, Void unused) {
                    targets.add(trees.getElement(getCurrentPath()));
                    return null;
                }

                @Override
                public Void visitValue(ValueTree value, Void unused) {
                    return null; // The reader sees the constant's value.
                }
            }.scan(new DocTreePath(trees.getPath(element), comment), null);
        }
        return targets.stream().filter(Objects::nonNull);
    }
}
