package io.otedama.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Checks the release requirements that can be verified without building a release. */
class PomsTest {
    private static final String OTEDAMA_DEPENDENCY = "dependency[starts-with(groupId, 'io.otedama')]";
    private static final Pom BOM = Modules.named("otedama-bom");
    private static final List<String> PUBLISHED = Modules.names(Modules.PUBLISHED);

    @Test
    void publishedPomsMeetCentralsRules() {
        assertThat(Modules.PUBLISHED.stream().flatMap(pom -> CentralRules.checkPom(pom, Modules::named).stream()))
                .isEmpty();
    }

    @Test
    void theLibrariesArePublishedAndNothingElse() {
        assertThat(PUBLISHED)
                .containsExactlyInAnyOrderElementsOf(Modules.names(Modules.ALL.stream()
                        .filter(pom -> pom.equals(Modules.ROOT)
                                || Modules.CHECKOUT
                                        .relativize(pom.file())
                                        .toString()
                                        .matches("(testing/|release/)?otedama-.*"))
                        .toList()));
    }

    @Test
    void theBomHasEveryPublishedJar() {
        String listed = "dependencyManagement/dependencies/dependency";

        assertThat(BOM.all(listed + "[not(type)]/artifactId"))
                .containsExactlyInAnyOrderElementsOf(Modules.names(Modules.PUBLISHED.stream()
                        .filter(pom -> !pom.first("packaging").equals("pom"))
                        .toList()));
        assertThat(BOM.all(listed + "[type = 'test-jar']/artifactId"))
                .containsExactlyInAnyOrderElementsOf(Modules.names(Modules.PUBLISHED.stream()
                        .filter(pom -> pom.all(".//goal").contains("test-jar"))
                        .toList()));
        assertThat(BOM.all("parent"))
                .as("whose versions would come with an import")
                .isEmpty();
    }

    @Test
    void allModulesHaveOneVersion() {
        assertThat(Modules.ALL)
                .filteredOn(pom -> !Modules.SAMPLES.contains(pom))
                .allSatisfy(
                        pom -> assertThat(pom.all("version | parent/version")).containsOnly(BOM.version()));
    }

    @Test
    void publishedModulesDependOnlyOnPublishedModules() {
        assertThat(Modules.PUBLISHED)
                .allSatisfy(pom -> assertThat(
                                pom.all("(. | profiles/profile)/dependencies/" + OTEDAMA_DEPENDENCY + "/artifactId"))
                        .isSubsetOf(PUBLISHED));
    }

    /** The README's first command builds these modules alone, and no test-jar. */
    @Test
    void poolOnlyBuildNeedsNoTestsAndNoOtherModule() {
        assertThat(Modules.names(Modules.POOL_ONLY))
                .contains("otedama-examples")
                .doesNotContain("otedama-testkit");
        assertNeedNoTestsAndNoOtherModule(Modules.POOL_ONLY);
    }

    /** So does its install step. */
    @Test
    void librariesBuildHasExactlyThePublishedModules() {
        assertThat(Modules.names(Modules.LIBRARIES)).containsExactlyInAnyOrderElementsOf(PUBLISHED);
        assertNeedNoTestsAndNoOtherModule(Modules.LIBRARIES);
    }

    private static void assertNeedNoTestsAndNoOtherModule(List<Pom> modules) {
        List<String> built = Modules.names(modules);
        assertThat(modules).allSatisfy(pom -> {
            assertThat(pom.all("dependencies/dependency[scope = 'test' or type = 'test-jar']/artifactId"))
                    .as("what belongs in the profile test-dependencies of %s", pom)
                    .isEmpty();
            assertThat(pom.all("dependencies/" + OTEDAMA_DEPENDENCY + "/artifactId"))
                    .isSubsetOf(built);
        });
    }

    @Test
    void samplesDependOnlyOnPublishedModules() {
        assertThat(Modules.names(Modules.SAMPLES))
                .contains("plain-java", "spring-boot-pool", "hosting", "plug-ins", "custom-storage");
        assertThat(Modules.SAMPLES).allSatisfy(sample -> {
            assertThat(sample.first("parent/groupId")).isNotEqualTo("io.otedama");
            assertThat(sample.all(".//" + OTEDAMA_DEPENDENCY + "/artifactId"))
                    .contains("otedama-bom")
                    .isSubsetOf(PUBLISHED);
            assertThat(sample.all(".//" + OTEDAMA_DEPENDENCY + "/version")).containsOnly(BOM.version());
            assertThat(sample.file()).content().doesNotContain("../", "multiModuleProjectDirectory");
        });
    }

    @Test
    void starterIsTestedOnOldestAndNewestDocumentedSpringBoot() {
        Pom oldest = Modules.named("otedama-spring-boot-oldest");
        String newest = Modules.named("spring-boot-pool").first("parent/version");

        assertThat(Modules.CHECKOUT.resolve("docs/library/spring-boot.md"))
                .content()
                .contains("Spring Boot " + oldest.first("properties/spring-boot.version") + " to " + newest)
                .contains("Netty " + oldest.first("properties/netty.version") + " or later");
    }

    /** Otherwise {@link ReleaseCheck} could run before a module has been deployed to the folder. */
    @Test
    void releaseModuleIsBuiltAfterAllPublishedModules() {
        Set<String> before = new TreeSet<>();
        List<String> pending =
                new ArrayList<>(Modules.named("otedama-release").all(".//" + OTEDAMA_DEPENDENCY + "/artifactId"));
        while (!pending.isEmpty()) {
            String module = pending.remove(0);
            if (before.add(module)) {
                Pom pom = Modules.named(module);
                pending.addAll(pom.all("parent/artifactId"));
                pending.addAll(pom.all("dependencies/" + OTEDAMA_DEPENDENCY + "/artifactId"));
                pending.addAll(pom.all("profiles/profile/dependencies/" + OTEDAMA_DEPENDENCY + "/artifactId"));
            }
        }

        assertThat(before).containsAll(PUBLISHED);
    }
}
