package io.otedama.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the script in a temporary source tree, with a fake {@code java} that listens as a server and fails as a load
 * generator.
 */
@EnabledOnOs(OS.LINUX)
class PerformanceScriptTest {
    private static final String JAVA = """
        #!/bin/bash
        touch "$0.called"
        case " $* " in
          *' load '*) echo 'the server has gone' >&2; exit 1 ;;
          *) echo 'listening on 127.0.0.1:1'; exec sleep 600 ;;
        esac
        """;

    @TempDir
    private Path tree;

    @BeforeEach
    void createTree() throws IOException {
        write("benchmarks/performance.sh", Files.readString(Path.of("performance.sh")));
        write("bin/java", JAVA);
        write("mvnw", "#!/bin/bash\necho built\n");
        write("pom.xml", "");
        write("benchmarks/pom.xml", "");
        write("benchmarks/src/main/java/Source.java", "");
        write("benchmarks/target/otedama-bench.jar", "");
        write("examples/target/otedama-pool.jar", "");
        write("out/fanout-bare.json", "old");
    }

    private void write(String name, String text) throws IOException {
        Path file = tree.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        assertThat(file.toFile().setExecutable(true)).isTrue();
        Files.setLastModifiedTime(file, FileTime.from(Instant.EPOCH));
    }

    private String failingRun() throws Exception {
        return run("--quick out fanout", 1);
    }

    private String run(String arguments, int exitCode) throws Exception {
        ProcessBuilder command = new ProcessBuilder(("bash benchmarks/performance.sh " + arguments).split(" ", -1));
        command.environment().merge("PATH", tree.resolve("bin").toString(), (path, fakeBin) -> fakeBin + ":" + path);
        Process script =
                command.directory(tree.toFile()).redirectErrorStream(true).start();
        try {
            String output = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(script.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(script.exitValue()).as(output).isEqualTo(exitCode);
            return output;
        } finally {
            script.destroy();
        }
    }

    @Test
    void failedLoadAbortsScriptAndLeavesNoOldResult() throws Exception {
        assertThat(failingRun()).contains("the server has gone").doesNotContain("built");
        assertThat(tree.resolve("out/fanout-bare.json")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({
        "--help, 0, benchmarks/performance.sh [--quick]",
        "cases, 2, is a step: name the output directory before it",
        "out load jhm, 2, no step is called",
        "--quik out, 2, there is no option"
    })
    void invalidArgumentsAreReportedBeforeAnythingRuns(String arguments, int exitCode, String message)
            throws Exception {
        assertThat(run(arguments, exitCode))
                .contains(message, "Steps: load sv2")
                .doesNotContain("built");
        assertThat(tree.resolve("bin/java.called")).doesNotExist();
    }

    @Test
    void rebuildsJarsOlderThanTheirSources() throws Exception {
        Path source = tree.resolve("benchmarks/src/main/java/Source.java");
        Files.setLastModifiedTime(source, FileTime.from(Instant.EPOCH.plusSeconds(10)));
        assertThat(failingRun()).contains("built");
    }
}
