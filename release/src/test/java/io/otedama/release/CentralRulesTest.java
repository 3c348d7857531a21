package io.otedama.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules detect the violations that they are meant to. */
class CentralRulesTest {
    @TempDir
    Path directory;

    private Pom pom(String content) throws Exception {
        return Pom.read(Files.writeString(
                directory.resolve("a-1.pom"), "<project><artifactId>a</artifactId>" + content + "</project>"));
    }

    @Test
    void missingPomElementsAreListed() throws Exception {
        Pom pom = pom("<groupId>g</groupId><version>1-SNAPSHOT</version><name>A</name><url> </url><repositories/>");

        assertThat(CentralRules.checkPom(pom, Modules::named))
                .contains(
                        "a has no description",
                        "a has no url",
                        "a has no developers/developer/name",
                        "a has no scm/url",
                        "a needs something that is not on Central")
                .doesNotContain("a has no name");
        assertThat(CentralRules.checkVersions(pom)).containsExactly("a names 1-SNAPSHOT");
    }

    @Test
    void nameAndDescriptionAreNotInherited() throws Exception {
        Pom pom = pom("<parent><artifactId>otedama-parent</artifactId></parent>");

        assertThat(CentralRules.checkPom(pom, Modules::named)).containsExactly("a has no name", "a has no description");
    }

    @Test
    void missingAndWrongFilesAreListed() throws Exception {
        Pom pom = pom("");
        Files.createFile(directory.resolve("a-1.jar"));
        Files.writeString(directory.resolve("a-1.jar.md5"), "d41d8cd98f00b204e9800998ecf8427e");
        Files.writeString(directory.resolve("a-1.jar.sha1"), "0".repeat(40));
        Files.createFile(directory.resolve("a-1.pom.asc"));

        assertThat(CentralRules.checkFiles(pom, true))
                .containsExactlyInAnyOrder(
                        "a-1-sources.jar is missing",
                        "a-1-javadoc.jar is missing",
                        "a-1.jar.asc is missing",
                        "a-1.jar.sha1 is wrong",
                        "a-1.pom.md5 is missing",
                        "a-1.pom.sha1 is missing");
    }
}
