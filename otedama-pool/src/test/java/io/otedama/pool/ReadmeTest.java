package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Complete code examples in the manual are identical to tested sources. */
class ReadmeTest {
    private static final Path SOURCE =
            Path.of("../examples/plain-java/src/main/java/io/otedama/examples/EmbeddedPool.java");

    @Test
    void theGuideAndTheJavadocBeginWithTheReadmesProgram() throws IOException {
        List<String> program = between(Files.readAllLines(Path.of("../README.md")), "```java", "```");

        assertThat(between(Files.readAllLines(Path.of("../docs/library/embed-a-pool.md")), "```java", "```"))
                .isEqualTo(program);
        assertThat(Files.readAllLines(Path.of("../release/javadoc/overview.html")))
                .containsSequence(program);
    }

    @Test
    void enginePageMatchesTheTestedExample() throws IOException {
        assertThat(Files.readAllLines(Path.of("../docs/reference/engine.md"))).containsSequence(tagged(SOURCE));
    }

    @Test
    void assemblyPageMatchesTheTestedExample() throws IOException {
        assertThat(Files.readAllLines(Path.of("../docs/library/assembly.md")))
                .containsSequence(tagged(SOURCE.resolveSibling("AssembledPool.java")));
    }

    private static List<String> tagged(Path source) throws IOException {
        return between(Files.readAllLines(source), "// tag::embed[]", "// end::embed[]");
    }

    @Test
    void embeddingExampleHasAtMostTwentyLines() throws IOException {
        List<String> main =
                between(Files.readAllLines(SOURCE), "    public static void main(String[] args) {", "    }");

        assertThat(main).hasSizeBetween(5, 20);
    }

    private static List<String> between(List<String> lines, String first, String last) {
        int start = lines.indexOf(first);
        assertThat(start).as(first).isNotNegative();
        List<String> rest = lines.subList(start + 1, lines.size());
        int end = rest.indexOf(last);
        assertThat(end).as(last).isNotNegative();
        return rest.subList(0, end);
    }
}
