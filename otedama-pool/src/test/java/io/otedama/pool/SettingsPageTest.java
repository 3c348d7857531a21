package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.pool.console.CommandOutput;
import io.otedama.pool.console.StopSignal;
import io.otedama.pool.testkit.SettingsProbe;
import io.otedama.pool.testkit.SettingsProbe.Leaf;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** The settings and commands pages list every key and option once, and agree with the code. */
class SettingsPageTest {
    private static final Path MANUAL = SourceTree.ofRepository().root().resolve("docs");
    private static final String EVERYWHERE = "every command";

    /** The documented settings, by key. */
    private static final SortedMap<String, Row> KEYS = new TreeMap<>();

    /** The documented options, by command and option. */
    private static final SortedMap<String, Row> OPTIONS = new TreeMap<>();

    /** The options in the code, by command and longest option name. */
    private static final SortedMap<String, OptionSpec> ACTUAL_OPTIONS = new TreeMap<>();

    /**
     * The documentation of a key or an option.
     *
     * @param example the example, or the default if the table has no examples, because it also shows the format
     */
    private record Row(String defaultValue, String example) {}

    @BeforeAll
    static void readTables() {
        collect("", new PoolMain(CommandOutput.ofProcess(), new StopSignal()).commandLine(""));
        Stream.of("reference/settings.md", "reference/commands.md")
                .map(ManualTables::new)
                .forEach(page ->
                        page.tables().forEach(table -> table.rows().forEach(cells -> read(table.header(), cells))));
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
            if (name.startsWith("--")) {
                commands(header.get(0)).forEach(command -> putOnce(OPTIONS, command + " " + name, row));
            } else {
                putOnce(KEYS, name, row);
            }
        }
    }

    /** Returns the commands listed in a table's header. A command group stands for all its subcommands. */
    private static List<String> commands(String title) {
        return title.endsWith(EVERYWHERE)
                ? List.of(EVERYWHERE)
                : ManualTables.code(title).stream()
                        .flatMap(named -> ACTUAL_OPTIONS.keySet().stream()
                                .map(option -> option.substring(0, option.indexOf(" --")))
                                .filter(command -> (command + " ").startsWith(named + " "))
                                .distinct())
                        .toList();
    }

    private static void putOnce(Map<String, Row> rows, String name, Row row) {
        assertThat(rows.put(name, row)).as(name).isNull();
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
    void everyOptionIsDocumentedWithItsDefault() {
        assertThat(OPTIONS.keySet()).containsExactlyInAnyOrderElementsOf(ACTUAL_OPTIONS.keySet());
        ACTUAL_OPTIONS.forEach((name, option) -> {
            String defaultValue = String.valueOf(option.defaultValue());
            if (!defaultValue.equals("null") && !defaultValue.startsWith("$")) {
                assertThat(OPTIONS.get(name).defaultValue()).as(name).isEqualTo(defaultValue.toLowerCase(Locale.ROOT));
            }
        });
    }

    @Test
    void everyShortOptionIsDocumented() {
        String pages = SourceTree.read(MANUAL.resolve("reference/settings.md"))
                + SourceTree.read(MANUAL.resolve("reference/commands.md"));
        assertThat(ACTUAL_OPTIONS.values())
                .allSatisfy(option -> assertThat(option.names())
                        .allSatisfy(form -> assertThat(pages).contains("`" + form + "`")));
    }

    private static void collect(String path, CommandLine command) {
        for (OptionSpec option : command.getCommandSpec().options()) {
            boolean everywhere = option.inherited() || option.usageHelp() || option.versionHelp();
            if (!option.hidden() && (path.isEmpty() || !everywhere)) {
                ACTUAL_OPTIONS.put((path.isEmpty() ? EVERYWHERE : path) + " " + option.longestName(), option);
            }
        }
        command.getSubcommands().forEach((name, sub) -> collect(path.isEmpty() ? name : path + " " + name, sub));
    }
}
