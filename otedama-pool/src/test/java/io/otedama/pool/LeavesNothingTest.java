package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script with which CI finds what a test has left behind, in a temporary checkout and home directory. */
class LeavesNothingTest {
    private static final Path SCRIPT = Path.of("../.ci/leaves-nothing").toAbsolutePath();

    @TempDir
    Path checkout;

    @TempDir
    Path home;

    @BeforeEach
    void addWhatADeveloperHas() throws IOException {
        Files.writeString(checkout.resolve(".gitignore"), "otedama-data/");
        Files.writeString(checkout.resolve("ci.log"), "");
        Files.writeString(
                Files.createDirectory(checkout.resolve("otedama-data")).resolve("my notes"), "a\n");
        Files.createDirectory(checkout.resolve("module"));
        Files.createDirectory(home.resolve(".bitcoin"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mkdir -p module/target/x target/x ~/.m2 | 0 |
            echo built >> ci.log                    | 0 |
            exit 3                                  | 3 |
            mkdir module/otedama-data               | 1 | ./module/otedama-data
            touch module/.hidden; exit 3            | 3 | ./module/.hidden
            touch daemon.log                        | 1 | ./daemon.log
            echo b > "otedama-data/my notes"        | 1 | ./otedama-data/my notes
            rm .gitignore                           | 1 | ./.gitignore
            mkdir ~/.litecoin                       | 1 | ~/.litecoin
            """)
    void namesOnlyWhatTheCommandLeftOutsideTarget(String command, int exitCode, String path) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("bash", SCRIPT.toString(), "sh", "-c", command)
                .directory(checkout.toFile())
                .redirectErrorStream(true);
        builder.environment().put("HOME", home.toString());

        Process run = builder.start();
        List<String> lines = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .replace(home.toString(), "~")
                .lines()
                .toList();

        assertThat(run.waitFor()).as("%s", lines).isEqualTo(exitCode);
        assertThat(lines)
                .filteredOn(line -> line.matches("[.~]/.*"))
                .isEqualTo(Stream.ofNullable(path).toList());
    }
}
