package io.otedama.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.MissingTool;
import io.otedama.testkit.Tags;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A new user's first project, built outside the checkout from the release folder with Maven and with Gradle. It has one
 * dependency for a short program, which runs as its own process, and one for the tests in the test kit's guide.
 */
@Tag(Tags.MANUAL)
class QuickstartCheck {
    /** Compiles only if the test kit brings the contract tests, under their deprecated names too. */
    private static final String CONTRACT = """
            abstract class MySchemeTest extends io.otedama.contract.PayoutSchemeContract {}
            abstract class MyOlderSchemeTest extends io.otedama.payout.PayoutSchemeContract {}
            """;

    private static final String VERSION = Modules.ROOT.version();

    @TempDir
    Path outside;

    private Path project;

    @BeforeEach
    void writeSources() throws IOException {
        assertThat(FirstProgram.SOURCE.lines()).hasSizeLessThanOrEqualTo(15);
        project = outside.resolve("project");
        Files.writeString(
                Files.createDirectories(project.resolve("src/main/java")).resolve("MyPool.java"), FirstProgram.SOURCE);
        Path tests = Files.createDirectories(project.resolve("src/test/java"));
        Files.writeString(tests.resolve("MySchemeTest.java"), CONTRACT);
        for (String test : guideBlocks("java")) {
            Files.writeString(tests.resolve(test.replaceFirst("(?s).*\\Rclass (\\w+).*", "$1.java")), test);
        }
    }

    private static List<String> guideBlocks(String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\\R(.*?)```")
                .matcher(Files.readString(Modules.CHECKOUT.resolve("docs/library/test-kit.md")))
                .results()
                .map(block -> block.group(1).replaceAll("[\\d.]+-SNAPSHOT", VERSION))
                .toList();
    }

    @Test
    void quickstartBuildsAndRunsWithMaven() throws Exception {
        String pom = """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>com.example</groupId><artifactId>my-pool</artifactId><version>1</version>
                  <properties>
                    <maven.compiler.source>17</maven.compiler.source><maven.compiler.target>17</maven.compiler.target>
                  </properties>
                  <dependencies>
                    <dependency>
                      <groupId>io.otedama</groupId><artifactId>otedama-pool</artifactId><version>%s</version>
                    </dependency>
                    %s
                  </dependencies>
                </project>
                """.formatted(VERSION, guideBlocks("xml").get(0));
        try (OutsideMaven maven = new OutsideMaven(outside)) {
            maven.run(project, pom, "test", OutsideMaven.COPY_LIBRARIES, "-DincludeScope=runtime");
        }

        assertGuideTestsRan("target/surefire-reports");
        new FirstProgram(project, "-cp", "target/classes" + File.pathSeparator + "target/dependency/*", "MyPool")
                .assertMinesPaysAndRestarts();
    }

    @Test
    void quickstartBuildsAndRunsWithGradle() throws Exception {
        Files.writeString(project.resolve("settings.gradle.kts"), "rootProject.name = \"my-pool\"");
        Files.writeString(project.resolve("build.gradle.kts"), """
                plugins { application }
                repositories {
                    maven("%s")
                    mavenCentral()
                }
                dependencies { implementation("io.otedama:otedama-pool:%s") }
                application { mainClass = "MyPool" }
                %s""".formatted(
                OutsideMaven.REPOSITORY.toUri(), VERSION, guideBlocks("kotlin").get(0)));

        Command.run(project, List.of(gradle().toString(), "--no-daemon", "test", "installDist"));

        assertGuideTestsRan("build/test-results/test");
        new FirstProgram(project, "-cp", "build/install/my-pool/lib/*", "MyPool").assertMinesPaysAndRestarts();
    }

    private static Path gradle() {
        return Stream.concat(
                        Stream.ofNullable(System.getenv("OTEDAMA_GRADLE")).map(Path::of),
                        Stream.of(System.getenv("PATH").split(File.pathSeparator))
                                .map(directory -> Path.of(directory, "gradle")))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseGet(() -> MissingTool.skip("Put gradle on the PATH, or name it in OTEDAMA_GRADLE"));
    }

    private void assertGuideTestsRan(String reports) {
        for (String test : List.of("MyListenerTest", "MyPayoutTest")) {
            assertThat(project.resolve(reports).resolve("TEST-" + test + ".xml"))
                    .content()
                    .contains("tests=\"1\"", "skipped=\"0\"");
        }
    }
}
