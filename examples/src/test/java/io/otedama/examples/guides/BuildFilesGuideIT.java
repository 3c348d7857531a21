package io.otedama.examples.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.embed.Otedama;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/**
 * Compares the guides' fragments of build files with this build, and validates the Spring settings. Building with those
 * fragments takes a release, so {@code QuickstartCheck} and {@code ReleaseCheck} do that.
 */
class BuildFilesGuideIT extends GuideRunner {
    private final List<Excerpt> gradle = blocks("kotlin");
    private final List<Excerpt> maven = List.of(block(">otedama-testkit<"), block(">otedama-spring-boot-starter<"));
    private final List<Excerpt> netty = List.of(block("netty-bom"), block("<netty.version>"));
    private final Excerpt pin = block("versions:set");
    private final Excerpt springSettings = block("^otedama:");

    BuildFilesGuideIT() {
        super("docs/library/dependencies.md", "docs/library/spring-boot.md", "docs/library/test-kit.md");
    }

    @Test
    void theVersionsAreCurrentAndTheSettingsAreValid() throws IOException {
        String version = Page.pomValue("version");
        assertThat(gradle).map(Excerpt::text).allMatch(text -> text.contains(":" + version + "\")"));
        assertThat(maven).map(Excerpt::text).allMatch(text -> text.contains(">" + version + "<"));
        assertThat(pin.text()).contains("--format=" + version.replace("-SNAPSHOT", "") + "-alpha-");
        assertThat(netty)
                .map(Excerpt::text)
                .allMatch(text -> text.contains(">" + Page.pomValue("netty.version") + "<"));

        Host host = host("server");
        host.listenIfUnused(8332);
        host.fillIn("otedama-data", host.path("data").toString());
        Map<String, Map<String, Object>> application = new Yaml().load(host.substitute(springSettings.text()));
        Otedama.builder(application.get("otedama"))
                .environment(Map.of("RPC_PASSWORD", "secret"))
                .build()
                .close();
    }
}
