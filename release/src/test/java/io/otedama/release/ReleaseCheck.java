package io.otedama.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The folder of a release, as Maven Central and other programs would find it. The last step of {@code ./mvnw -Prelease deploy}. */
@Tag(Tags.MANUAL)
class ReleaseCheck {
    private static final Path RELEASE = OutsideMaven.RELEASE;
    private static final Path REPOSITORY = OutsideMaven.REPOSITORY;
    private static final Path GROUP = REPOSITORY.resolve("io/otedama");
    private static final String VERSION = Modules.ROOT.version();
    private static final boolean SNAPSHOT = VERSION.endsWith("-SNAPSHOT");
    private static final boolean SIGNED = !Boolean.getBoolean("release.unsigned");
    private static final List<String> PUBLISHED = Modules.names(Modules.PUBLISHED);

    private static Pom deployed(String module) {
        List<Path> poms = Folders.list(GROUP.resolve(module).resolve(VERSION)).stream()
                .filter(file -> file.toString().endsWith(".pom"))
                .toList();
        assertThat(poms).as("POMs of " + module).hasSize(1);
        return Pom.read(poms.get(0));
    }

    @AfterAll
    static void printCentralWarnings() {
        if (SNAPSHOT || !SIGNED) {
            System.out.println(REPOSITORY + " is not for Maven Central."
                    + (SNAPSHOT
                            ? " It holds a snapshot: set a version with ./mvnw versions:set -DnewVersion=VERSION."
                            : "")
                    + (SIGNED ? "" : " It is unsigned: that takes a key (gpg --gen-key), and no -Dgpg.skip.")
                    + " See docs/contributing/releasing.md.");
        }
    }

    @ParameterizedTest
    @FieldSource("PUBLISHED")
    void meetsCentralsRules(String module) throws Exception {
        Pom pom = deployed(module);

        assertThat(pom.version()).isEqualTo(VERSION);
        assertThat(CentralRules.checkPom(pom, ReleaseCheck::deployed)).isEmpty();
        assertThat(CentralRules.checkFiles(pom, SIGNED)).isEmpty();
        if (!SNAPSHOT) {
            assertThat(CentralRules.checkVersions(pom)).isEmpty();
        }
        if (SIGNED) {
            for (Path file : CentralRules.artifacts(pom)) {
                verifySignature(file);
            }
        }
    }

    private static void verifySignature(Path file) throws Exception {
        String home = System.getProperty("gpg.homedir");
        List<String> command = new ArrayList<>(List.of(System.getProperty("gpg.executable", "gpg"), "--batch"));
        if (home != null) {
            command.add("--homedir=" + home);
        }
        command.addAll(List.of("--verify", file + ".asc", file.toString()));
        Command.run(Modules.CHECKOUT, command);
    }

    @ParameterizedTest
    @FieldSource("PUBLISHED")
    void everyJarHasTheLicence(String module) throws Exception {
        for (Path file : CentralRules.artifacts(deployed(module))) {
            if (file.toString().endsWith(".jar")) {
                try (ZipFile jar = new ZipFile(file.toFile())) {
                    ZipEntry licence = jar.getEntry("META-INF/LICENSE");
                    assertThat(licence)
                            .as("the licence in " + file.getFileName())
                            .isNotNull();
                    assertThat(jar.getInputStream(licence))
                            .hasBinaryContent(Files.readAllBytes(Modules.CHECKOUT.resolve("LICENSE")));
                }
            }
        }
    }

    @Test
    void theBundleHasThePublishedModulesAndNothingElse() throws IOException {
        List<String> files = PUBLISHED.stream()
                .flatMap(module -> Folders.list(GROUP.resolve(module).resolve(VERSION)).stream())
                .map(file -> REPOSITORY.relativize(file).toString())
                .toList();

        try (ZipFile bundle =
                new ZipFile(RELEASE.resolve("otedama-" + VERSION + "-maven.zip").toFile())) {
            assertThat(bundle.stream().map(ZipEntry::getName)).containsExactlyInAnyOrderElementsOf(files);
        }
    }

    @Test
    void theSamplesAreBuiltAndTestedOutsideTheCheckout(@TempDir Path outside) throws Exception {
        List<Path> copies = new ArrayList<>();
        for (Pom sample : Modules.SAMPLES) {
            copies.add(Folders.copyProject(sample, outside));
        }

        try (OutsideMaven maven = new OutsideMaven(outside)) {
            assertThat(maven.verifyAll(copies)).doesNotContain("for io.otedama");
        }
    }

    @Test
    void stratumV1MinesWithoutV2Libraries(@TempDir Path outside) throws Exception {
        Pom sample = Modules.named("plain-java");
        Path copy = Folders.copyProject(sample, outside);
        Files.delete(copy.resolve("src/main/java/io/otedama/examples/CompletePool.java"));
        Files.delete(copy.resolve("src/main/java/io/otedama/examples/AssembledPool.java"));
        Path test = copy.resolve("src/test/java/io/otedama/examples/ListenerTest.java");
        String onBareEngine = Files.readString(test)
                .replace("import io.otedama.pool.embed.Otedama;", "")
                .replace("use(Otedama.builder())", "builder()");
        Files.writeString(test, onBareEngine);
        String pom = Files.readString(sample.file())
                .replace(
                        "<artifactId>otedama-pool</artifactId>",
                        "<artifactId>otedama-stratum-v1</artifactId></dependency>"
                                + "<dependency><groupId>io.otedama</groupId><artifactId>otedama-node</artifactId>");

        try (OutsideMaven maven = new OutsideMaven(outside)) {
            maven.run(copy, pom, "test");
            assertThat(copy.resolve("target/surefire-reports/TEST-io.otedama.examples.ListenerTest.xml"))
                    .content()
                    .as("the class path on which it mined")
                    .contains(maven.localRepository()
                            .resolve("io/otedama/otedama-stratum/")
                            .toString())
                    .doesNotContain("secp256k1", "kotlin", "bouncycastle");
        }
    }

    /** {@code SlimPoolIT} tests its features, but with a repository of its own instead of the release. */
    @Test
    void theSlimArtifactBringsThePoolWithoutItsOptionalLibraries(@TempDir Path outside) throws Exception {
        Pom sample = Modules.named("plain-java");
        Path copy = Folders.copyProject(sample, outside);
        String pom = Files.readString(sample.file())
                .replace("<artifactId>otedama-pool</artifactId>", "<artifactId>otedama-pool-slim</artifactId>");

        try (OutsideMaven maven = new OutsideMaven(outside)) {
            maven.run(copy, pom, "test");
            assertThat(copy.resolve("target/surefire-reports/TEST-io.otedama.examples.ListenerTest.xml"))
                    .content()
                    .as("the class path on which it mined")
                    .contains(maven.localRepository()
                            .resolve("io/otedama/otedama-pool-slim/")
                            .toString())
                    .doesNotContain("sqlite-jdbc-", "vertx", "postgresql", "picocli", "snakeyaml");
        }
    }

    /** Applies the changes that the sample's README lists. */
    @Test
    void theSpringSampleAlsoRunsOnBoot3(@TempDir Path outside) throws Exception {
        Pom sample = Modules.named("spring-boot-pool");
        String boot3 = Modules.ROOT.first("properties/spring-boot.version");
        String netty = "<netty.version>" + Modules.ROOT.first("properties/netty.version") + "</netty.version>";
        String pom = Files.readString(sample.file())
                .replace(sample.first("parent/version"), boot3)
                .replace("spring-boot-starter-webmvc", "spring-boot-starter-web")
                .replace("</properties>", netty + "</properties>");

        try (OutsideMaven maven = new OutsideMaven(outside)) {
            assertThat(maven.run(Folders.copyProject(sample, outside), pom, "test"))
                    .contains("(v" + boot3 + ")")
                    .containsPattern("Tests run: [1-9]");
        }
    }

    @Test
    void theStarterHasItsConfigurationMetadata() throws Exception {
        Path jar = CentralRules.artifacts(deployed("otedama-spring-boot-starter")).stream()
                .filter(file -> file.toString().matches(".*\\d\\.jar"))
                .findFirst()
                .orElseThrow();
        try (ZipFile starter = new ZipFile(jar.toFile())) {
            assertThat(starter.stream().map(ZipEntry::getName)).contains("META-INF/spring-configuration-metadata.json");
        }
    }
}
