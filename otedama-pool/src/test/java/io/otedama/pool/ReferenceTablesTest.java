package io.otedama.pool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.chain.Chains;
import io.otedama.security.detect.AlarmKind;
import io.otedama.spi.ClientClass;
import io.otedama.spi.RecordType;
import io.otedama.stratum.template.TemplateProviderConfig;
import io.otedama.stratum.v2.Sv2Settings;
import io.otedama.testkit.Tags;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The manual's reference tables list everything in the code exactly once, and nothing else. */
@Tag(Tags.SLOW)
class ReferenceTablesTest {
    /** Covers the lines meant for scripts, with all their fields. */
    @Test
    void everyOutputLineIsDocumented() throws IOException {
        List<String> listed = names("reference/output.md", "line");

        assertThat(Files.readAllLines(PromisedList.file("output.txt")).stream()
                        .filter(fact -> !fact.startsWith("#") && !fact.contains("--json"))
                        // The list has the names of the test's regional servers where the manual has placeholders.
                        .map(fact -> fact.replace("region eu1", "region NAME").replace("region-1", "region-N")))
                .hasSizeGreaterThan(30)
                .allSatisfy(fact ->
                        assertThat(listed).anySatisfy(line -> assertThat(line).contains(fact.split(" "))));
    }

    @Test
    void everyJournalRecordTypeIsDocumentedWithItsCode() {
        String page = SourceTree.read(SourceTree.ofRepository().root().resolve("docs/contributing/formats.md"));

        assertThat(RecordType.values())
                .allSatisfy(type -> assertThat(page)
                        .containsPattern("\\[`" + type + "`]\\S+ (records )?\\(" + type.code() + "\\)"));
    }

    @Test
    void everyAlarmKindIsDocumented() {
        assertThat(names("concepts/alarms.md", "kind"))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(AlarmKind.values()).map(Enum::name).toList());
    }

    @Test
    void everyFirmwareClassIsDocumentedWithItsCoinbaseSize() {
        Map<String, String> listed = new TreeMap<>();
        rows("library/plug-ins.md", "class")
                .forEach(row -> ManualTables.code(row.get(0))
                        .forEach(name ->
                                assertThat(listed.put(name, digits(row.get(1)))).isNull()));
        Map<String, String> actual = new TreeMap<>();
        ClientClass.all().forEach(one -> actual.put(one.name(), String.valueOf(one.maxCoinbaseBytes())));

        assertThat(listed).isEqualTo(actual);
    }

    /** The parser's error message lists the keys that it knows. */
    @Test
    void everyChainFileKeyIsDocumented() {
        String listed = String.join(", ", names("reference/chains.md", "key"));

        assertThatThrownBy(() -> Chains.add("mycoin.txt", "nothing: 1")).hasMessageContaining("Write one of " + listed);
    }

    @Test
    void documentedStratumDefaultsMatchTheCode() throws ReflectiveOperationException {
        assertDefaultsDocumented("reference/stratum.md", "setting (`Sv2Settings`)", Sv2Settings.defaults());
        assertDefaultsDocumented(
                "reference/template-provider.md",
                "setting (`TemplateProviderConfig`)",
                TemplateProviderConfig.parse("127.0.0.1:8442"));
    }

    /**
     * Checks the documented default of every numeric setting. A row with several names lists their defaults in the same
     * order.
     */
    private static void assertDefaultsDocumented(String page, String title, Record defaults)
            throws ReflectiveOperationException {
        int checked = 0;
        for (RecordComponent part : defaults.getClass().getRecordComponents()) {
            for (List<String> row : rows(page, title).toList()) {
                int index = ManualTables.code(row.get(0)).indexOf(part.getName());
                if (index >= 0 && part.getType() == int.class && !row.get(1).startsWith("one per")) {
                    assertThat(digits(row.get(1).split("; ")[index]))
                            .as(part.getName())
                            .isEqualTo(String.valueOf(part.getAccessor().invoke(defaults)));
                    checked++;
                }
            }
        }
        assertThat(checked).as(title).isPositive();
    }

    private static String digits(String cell) {
        return cell.replaceAll("\\D", "");
    }

    /** Returns the code spans in the first column. */
    static List<String> names(String page, String title) {
        return rows(page, title)
                .flatMap(row -> ManualTables.code(row.get(0)).stream())
                .toList();
    }

    /** Returns the rows of every table whose first column has this title. */
    private static Stream<List<String>> rows(String page, String title) {
        return new ManualTables(page)
                .tables().stream()
                        .filter(table -> table.header().get(0).equals(title))
                        .flatMap(table -> table.rows().stream());
    }
}
