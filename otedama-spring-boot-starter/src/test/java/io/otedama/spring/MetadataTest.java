package io.otedama.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.pool.settings.PluginSettings.HostObjects;
import io.otedama.pool.settings.PoolOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** The configuration metadata that the build has generated with {@link MetadataGenerator}. */
class MetadataTest {
    private static final Map<String, JsonNode> PROPERTIES = new TreeMap<>();
    private static final Map<String, List<String>> HINTS = new TreeMap<>();

    @BeforeAll
    static void read() throws IOException {
        JsonNode metadata = new ObjectMapper()
                .readTree(Files.readString(
                        StarterClasses.DIRECTORY.resolve("META-INF/spring-configuration-metadata.json")));
        metadata.get("properties")
                .forEach(entry -> PROPERTIES.put(entry.get("name").asText(), entry));
        metadata.get("hints").forEach(entry -> HINTS.put(entry.get("name").asText(), entry.findValuesAsText("value")));
    }

    @Test
    void everyReleasedPropertyIsInMetadata() throws IOException {
        List<String> released =
                Files.readAllLines(Path.of("../otedama-pool/src/test/resources/promise/settings.txt")).stream()
                        .filter(line -> line.contains(" takes "))
                        .map(line -> "otedama." + MetadataGenerator.kebabCase(line.replaceFirst("[\\[ ].*", "")))
                        .toList();

        assertThat(released).hasSizeGreaterThan(100);
        assertThat(PROPERTIES.keySet())
                .containsAll(released)
                .contains("otedama.enabled", "management.health.otedama.enabled");
    }

    /** A regional server does not read the sections of a main pool, so each role gets its own run. */
    @ParameterizedTest
    @ValueSource(strings = {"otedama.region.", "otedama.regions."})
    void starterAcceptsEveryPropertyInMetadata(String otherRole) {
        Map<String, Object> all = new HashMap<>(Map.of("otedama.no-such-key", "1"));
        PROPERTIES.keySet().forEach(name -> all.put(name, "1"));
        all.keySet().removeIf(name -> name.startsWith(otherRole));
        all.remove("otedama.difficulty"); // This key is either a number or a section.
        all.remove("otedama.backup"); // This one is either a word or a section.
        all.remove("otedama.family"); // The other keys are not read if the family is unknown.
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("all", all));

        // The builder would first insist on the libraries of a cluster and of regions, which this module lacks.
        PoolOptions options = PoolOptions.ofHost(
                null, new SpringSettings(environment).values(), Map.of(), new HostObjects(null, List.of(), List.of()));
        List<ConfigProblem> problems = catchThrowableOfType(ConfigurationException.class, options::load)
                .problems();

        assertThat(problems)
                .filteredOn(problem -> problem.toString().contains("is not a setting"))
                .singleElement()
                .satisfies(problem -> assertThat(problem.key()).containsIgnoringCase("such"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            start-timeout       | java.time.Duration                               | 60s
            limits.idle-millis  | java.time.Duration                               | 600000ms
            payments.threshold  | java.lang.Long                                   | 1000000
            payments.thresholds | java.util.Map<java.lang.String,java.lang.String> | ''
            backup.to           | java.lang.String                                 | ''
            backup.secret-key   | java.lang.String                                 | ''
            backup.interval     | java.time.Duration                               | 10s
            empty-blocks        | java.lang.Boolean                                | true
            listen              | java.lang.String                                 | 127.0.0.1:3333
            zmq                 | java.util.List<java.lang.String>                 | ''
            nodes               | java.util.List<java.lang.Object>                 | ''
            """)
    void metadataListsTypeAndDefaultOfProperty(String key, String type, String defaultValue) {
        JsonNode property = PROPERTIES.get("otedama." + key);

        assertThat(property.get("type").asText()).isEqualTo(type);
        assertThat(property.path("defaultValue").asText()).isEqualTo(defaultValue);
    }

    @Test
    void descriptionsArePlainTextAndValueHintsAreListed() {
        assertThat(PROPERTIES)
                .allSatisfy((name, property) -> assertThat(
                                property.get("description").asText())
                        .as(name)
                        .isNotBlank()
                        .doesNotContain("`", "]("));
        assertThat(HINTS.get("otedama.backup")).containsExactly("none");
        assertThat(HINTS.get("otedama.payout")).contains("pplns", "solo");
        assertThat(HINTS.get("otedama.payments.fee")).containsExactlyInAnyOrder("pool", "miners");
        assertThat(HINTS.get("otedama.accounts.logins")).containsExactlyInAnyOrder("addresses", "names", "both");
    }
}
