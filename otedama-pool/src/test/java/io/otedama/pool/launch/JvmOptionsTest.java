package io.otedama.pool.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JvmOptionsTest {
    private static final long GIGABYTE = 1L << 30;
    private static final Path ROOT = Path.of("..");

    private static Optional<List<String>> addTo(String command) {
        return JvmOptions.addTo(words(command), Map.of(), GIGABYTE);
    }

    private static List<String> words(String command) {
        return List.of(command.split(" ", -1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"java", "java -Xmx1g"})
    void optionsGoBeforeTheJarAndAreAddedOnlyOnce(String java) {
        String rest = "-jar pool.jar run --tag  -jar";

        List<String> command = addTo(java + " " + rest).orElseThrow();

        assertThat(String.join(" ", command)).startsWith(java + " -XX:").endsWith(" " + rest);
        assertThat(command).containsAll(JvmOptions.HEAP);
        assertThat(JvmOptions.addTo(command, Map.of(), GIGABYTE)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "java -XX:+UseParallelGC -jar pool.jar run",
                "java -Xmx1g -Xms1g -jar pool.jar run",
                "java -Dcom.sun.management.jmxremote.port=9010 -jar pool.jar run",
                "java @options -jar pool.jar run",
                "java -jar -Xms1g pool.jar run",
                "java -jar pool.jar check",
                "java -jar pool.jar",
                "java @everything"
            })
    void otherOptionsAndCommandsKeepTheirJvm(String command) {
        assertThat(addTo(command)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"})
    void optionsInTheEnvironmentCountAsTheOperators(String variable) {
        List<String> command = words("java -jar pool.jar run");

        assertThat(JvmOptions.addTo(command, Map.of(variable, "-Xms1g"), GIGABYTE))
                .isEmpty();
        assertThat(JvmOptions.addTo(command, Map.of(variable, ""), GIGABYTE)).isPresent();
    }

    @Test
    void aSmallHeapIsLeftToTheJvm() {
        assertThat(JvmOptions.addTo(words("java -Xmx40m -jar pool.jar run"), Map.of(), 40L << 20))
                .isEmpty();
    }

    @Test
    void theServiceTheImageAndTheManualHaveTheSameOptions() throws IOException {
        List<String> image = Files.readAllLines(ROOT.resolve("examples/packaging/image/opt/otedama/jvm.flags")).stream()
                .filter(line -> !line.startsWith("#"))
                .map(line -> "-XX:" + line)
                .toList();

        assertThat(image).isEqualTo(JvmOptions.HEAP);
        assertThat(ROOT.resolve("examples/packaging/otedama.service")).content().contains(JvmOptions.HEAP);
        assertThat(ROOT.resolve("docs/operating.md")).content().contains(JvmOptions.HEAP);
    }
}
