package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import io.otedama.pool.input.YamlFile;
import io.otedama.pool.settings.PoolSettings;
import io.otedama.pool.settings.SettingsReader;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The {@code pool.yaml} fragments on a page of the manual, or on pages that need each other, combine into a valid settings file. */
@Tag(Tags.SLOW)
class ManualSettingsTest {
    private static final Pattern YAML = Pattern.compile("(?ms)^```yaml\\n(.*?)^```$");
    private static final String ADDRESS = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "project/benchmarks.md",
                "reference/settings.md",
                "reference/stratum.md",
                "guides/nodes.md",
                "guides/ports.md guides/tls.md",
                "reference/template-provider.md",
                "concepts/guard.md",
                "concepts/storage.md",
                "reference/query-store.md",
                "concepts/payouts.md"
            })
    void yamlFragmentsOfAPageFormValidSettings(String pages) throws IOException {
        Path manual = SourceTree.ofRepository().root().resolve("docs");
        String text = Stream.of(pages.split(" "))
                .map(manual::resolve)
                .map(SourceTree::read)
                .collect(Collectors.joining());
        String fragments = YAML.matcher(text)
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining())
                .replace("bc1q…", ADDRESS);
        Path file = Files.writeString(
                directory.resolve("pool.yaml"),
                fragments
                        + (fragments.contains("data:") ? "" : "data: " + directory.resolve("data") + "\n")
                        + (fragments.contains("nodes:") ? "" : "nodes: http://user:password@127.0.0.1:8332\n")
                        + (fragments.contains("address:") ? "" : "address: " + ADDRESS + "\n"));

        assertThatCode(() -> read(file)).doesNotThrowAnyException();
    }

    @Test
    void soloAndSharedExamplesDoNotConflictAndLinkToEachOther() {
        PoolSettings shared = soloBesideShared("shared.yaml");
        PoolSettings solo = soloBesideShared("solo.yaml");
        assertThat(solo.data()).isNotEqualTo(shared.data());
        assertThat(solo.listenAddresses().values())
                .doesNotContainAnyElementsOf(shared.listenAddresses().values());
        assertThat(shared.http().links().get(0).url())
                .endsWith(":" + solo.http().listen().getPort());
        assertThat(solo.http().links().get(0).url())
                .endsWith(":" + shared.http().listen().getPort());
    }

    @Test
    void rejectsDashboardLinkThatIsNotAWebUrl() throws IOException {
        Path file = Files.writeString(
                directory.resolve("pool.yaml"), "httpLinks:\n  - name: Solo\n    url: javascript:alert(1)\n");
        assertThatCode(() -> read(file))
                .hasMessageContaining("httpLinks[0].url")
                .hasMessageContaining("is not the address of a web page");
    }

    private static PoolSettings soloBesideShared(String name) {
        return read(SourceTree.ofRepository().root().resolve(Path.of("examples", "solo-beside-shared", name)));
    }

    private static PoolSettings read(Path file) {
        Problems problems = new Problems(key -> key);
        Section root = new Section("", YamlFile.read(file), problems, new EnvironmentText(name -> "secret"));
        return new SettingsReader(root, problems).read();
    }
}
