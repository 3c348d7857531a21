package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.testkit.SettingsProbe;
import io.otedama.pool.testkit.SettingsProbe.Leaf;
import io.otedama.testkit.Tags;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** The settings page lists every key once, with the option that sets it, and agrees with the code. */
@Tag(Tags.SLOW)
class SettingsPageTest {
    /** The documented settings, by key. */
    private static final SortedMap<String, Row> KEYS = new TreeMap<>();

    private static final SortedMap<String, Row> OPTIONS = new TreeMap<>();

    /**
     * The documentation of a key or an option.
     *
     * @param example the example, or the default if the table has no examples, because it also shows the format
     */
    private record Row(String defaultValue, String example) {}

    @BeforeAll
    static void readTables() {
        new ManualTables("reference/settings.md")
                .tables()
                .forEach(table -> table.rows().forEach(cells -> read(table.header(), cells)));
    }

    private static void read(List<String> header, List<String> cells) {
        if (!header.contains("default")) {
            return;
        }
        String defaultValue = cells.get(header.indexOf("default")).replace("`", "");
        int example = header.indexOf("example");
        Row row = new Row(
                defaultValue, example < 0 ? defaultValue : cells.get(example).replace("`", ""));
        for (String name : ManualTables.code(cells.get(0))) {
            assertThat((name.startsWith("--") ? OPTIONS : KEYS).put(name, row))
                    .as(name)
                    .isNull();
        }
    }

    @Test
    void everySettingIsDocumentedWithItsDefault() {
        SortedMap<String, Leaf> actualKeys = SettingsProbe.keys();
        assertThat(KEYS.keySet()).containsExactlyInAnyOrderElementsOf(actualKeys.keySet());
        actualKeys.forEach((key, leaf) -> {
            if (!leaf.defaultValue().isEmpty() && !key.startsWith("pipeline.")) { // Those defaults depend on the host.
                assertThat(KEYS.get(key).defaultValue()).as(key).isEqualTo(leaf.defaultValue());
            }
        });
    }

    @Test
    void everyExampleIsAccepted() {
        KEYS.forEach((key, row) -> assertThat(SettingsProbe.accepts(key, new Yaml().load(row.example())))
                .as("%s: %s", key, row.example())
                .isTrue());
    }

    @Test
    void everyOptionThatSetsAKeyIsListed() {
        CommandLine check = new PoolMain(CommandOutput.ofProcess(), new StopSignal())
                .commandLine("check")
                .getSubcommands()
                .get("check");

        assertThat(check.getCommandSpec().options())
                .filteredOn(option ->
                        !(option.hidden() || option.inherited() || option.usageHelp() || option.versionHelp()))
                .map(OptionSpec::longestName)
                .containsExactlyInAnyOrderElementsOf(OPTIONS.keySet());
    }
}
