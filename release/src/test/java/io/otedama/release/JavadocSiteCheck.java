package io.otedama.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Javadoc site of {@code ./mvnw -Prelease deploy} documents the released API and nothing else. */
@Tag(Tags.MANUAL)
class JavadocSiteCheck {
    private static final Path SITE = OutsideMaven.RELEASE.resolve("javadoc");

    /** Names the promised packages outside the core, including those that no release has listed yet. */
    private static final String API_TEST = "otedama-pool/src/test/java/io/otedama/pool/PromisedApiTest.java";

    /** A top-level type in a compatibility list; the lists also name internal supertypes. */
    private static final Pattern PROMISED_TYPE =
            Pattern.compile("(?m)^CLSS public [a-z ]*(io\\.otedama\\.(?!.*internal)[\\w.]+)(?=[<\\s])");

    @Test
    void indexLinksFirstToEntryPoint() throws IOException {
        assertThat(Pattern.compile("href=\"(io/otedama/[^\"]*)\"")
                        .matcher(Files.readString(SITE.resolve("index.html")))
                        .results()
                        .map(link -> link.group(1))
                        .findFirst())
                .contains("io/otedama/pool/embed/Otedama.html#builder()");
    }

    @Test
    void hasEveryReleasedTypeExceptThoseMarkedInternal() throws IOException {
        Set<String> promised = promisedTypes();

        assertThat(promised).contains("io.otedama.Pool", "io.otedama.test.TestPool");
        for (String type : promised) {
            boolean isInternal = source(type).contains("\n@Internal");
            assertThat(Files.exists(SITE.resolve(type.replace('.', '/') + ".html")))
                    .as("a page for " + type)
                    .isEqualTo(!isInternal);
        }
    }

    @Test
    void hasExactlyThePromisedPackages() throws IOException {
        Set<String> released = new TreeSet<>(Set.of("io.otedama.spring"));
        Pattern.compile("\"(io\\.otedama(?!\\.core\")(?:\\.[a-z0-9]+)+)(?:\\.[A-Z]\\w+)?\"")
                .matcher(Files.readString(Modules.CHECKOUT.resolve(API_TEST)))
                .results()
                .forEach(name -> released.add(name.group(1)));
        List<String> packages = Files.readAllLines(SITE.resolve("element-list"));
        assertThat(packages).containsAll(released);

        // A package that the core exports has no page if all its types are marked as internal.
        Pattern.compile("exports ([\\w.]+);")
                .matcher(source("module-info"))
                .results()
                .forEach(export -> released.add(export.group(1)));
        assertThat(packages).isSubsetOf(released);
    }

    private static Set<String> promisedTypes() throws IOException {
        Set<String> types = new TreeSet<>();
        try (Stream<Path> lists = Files.list(Modules.CHECKOUT.resolve("otedama-pool/src/test/resources/promise"))) {
            for (Path list : lists.toList()) {
                PROMISED_TYPE.matcher(Files.readString(list)).results().forEach(type -> types.add(type.group(1)));
            }
        }
        return types;
    }

    private static String source(String type) throws IOException {
        return Files.readString(Modules.PUBLISHED.stream()
                .map(module -> module.file().resolveSibling("src/main/java/" + type.replace('.', '/') + ".java"))
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no source of " + type)));
    }
}
