package io.otedama.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.FileSystemResource;

class SpringSettingsTest {
    private final StandardEnvironment environment = new StandardEnvironment() {
        @Override
        protected void customizePropertySources(MutablePropertySources none) {}
    };

    @TempDir
    Path directory;

    /** Adds a YAML property source with lower precedence than the earlier ones. */
    private void addYaml(String text) throws IOException {
        Path file = Files.writeString(Files.createTempFile(directory, "application", ".yaml"), text);
        new YamlPropertySourceLoader()
                .load(file.toString(), new FileSystemResource(file))
                .forEach(environment.getPropertySources()::addLast);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.00000001",
                "0123",
                "1.50",
                "1e5",
                "0x1F",
                "1_000",
                "12:30",
                "off",
                "Yes",
                "2026-01-01",
                "11111111111111111111111111111111",
                ".inf"
            })
    void valuesAreReadVerbatim(String text) throws IOException {
        addYaml("""
                \uFEFFown: &own %1$s
                ---
                otedama:
                  plain: %1$s # a comment
                  placed: ${own}
                  list: [a, {in: %1$s}]
                """.formatted(text).replace("\n", "\r\n"));
        assertThat(new SpringSettings(environment).values())
                .containsOnly(
                        entry("plain", text), entry("placed", text), entry("list[0]", "a"), entry("list[1].in", text));
    }

    @Test
    void regionalServersCanBeListedInNumberedVariables() {
        String key = "01".repeat(32);
        environment
                .getPropertySources()
                .addLast(new SystemEnvironmentPropertySource(
                        "variables",
                        Map.of("OTEDAMA_REGIONS_SERVERS_0_NAME", "eu-0", "OTEDAMA_REGIONS_SERVERS_0_KEY", key)));

        assertThat(new SpringSettings(environment).values())
                .containsOnly(entry("regions.servers[0].name", "eu-0"), entry("regions.servers[0].key", key));
    }

    @Test
    void distinguishesNullEmptyStringAndEmptyList() throws IOException {
        addYaml("""
                otedama:
                  enabled: true
                  lastDay: 2026-01-01
                  sv2:
                  data: ~
                  coinbase-tag: ""
                  guard: {exempt: []}
                  http: ${nowhere:off}
                  walletPassphrase: ${NOT_SET}
                """);
        assertThat(new SpringSettings(environment).values())
                .containsOnly(
                        entry("coinbase-tag", ""),
                        entry("guard.exempt", List.of()),
                        entry("http", "off"),
                        entry("walletPassphrase", "${NOT_SET}"));
    }

    @Test
    void sectionsAreMergedAndListsReplacedInSpringPrecedenceOrder() throws IOException {
        environment
                .getPropertySources()
                .addLast(new MapPropertySource("arguments", Map.of("otedama.start-timeout", "5")));
        Map<String, Object> variables = Map.of(
                "OTEDAMA_STARTTIMEOUT", "6",
                "OTEDAMA_LISTEN", "0.0.0.0:1",
                "OTEDAMA_PORTS_0_LISTEN", "0.0.0.0:2",
                "OTEDAMA_PORT_80_TCP", "tcp://10.0.0.1:80",
                "RPC_PASSWORD", "pw");
        environment.getPropertySources().addLast(new SystemEnvironmentPropertySource("variables", variables));
        addYaml("otedama: {nodes: ['http://u:${rpc.password}@c'], difficulty: 8, payments: {max-fee: 1}, sv2: }");
        addYaml("""
                otedama:
                  nodes: [a, b]
                  difficulty: {start: 4}
                  payments: {maxFee: 2, threshold: 3}
                  ports: [{listen: x, start: 1}, {listen: y}]
                  sv2: z
                  startTimeout: 7
                """);
        SpringSettings settings = new SpringSettings(environment);
        assertThat(settings.values())
                .containsOnly(
                        entry("start-timeout", "5"),
                        entry("ports[0].listen", "0.0.0.0:2"),
                        entry("nodes[0]", "http://u:pw@c"),
                        entry("difficulty", "8"),
                        entry("payments.max-fee", "1"),
                        entry("payments.threshold", "3"));
        assertThat(settings.variables()).containsOnlyKeys("OTEDAMA_LISTEN", "OTEDAMA_PORT_80_TCP", "RPC_PASSWORD");
    }

    private SpringSettings withVariables(Map<String, Object> variables) {
        environment.getPropertySources().addLast(new SystemEnvironmentPropertySource("variables", variables));
        return new SpringSettings(environment);
    }

    @Test
    void numberInVariableNameIsIndexOnlyForListSettings() {
        assertThat(withVariables(Map.of(
                                "OTEDAMA_POOL_0_SERVICE_HOST",
                                "a",
                                "OTEDAMA_NODE_1",
                                "b",
                                "OTEDAMA_HTTP_ORIGINS_0",
                                "c",
                                "OTEDAMA_GUARD_DENY_0",
                                "d"))
                        .values())
                .containsOnly(entry("httporigins[0]", "c"), entry("guard.deny[0]", "d"));
    }

    @Test
    void everyListSettingAcceptsIndexedVariables() throws IOException {
        String known = Files.readString(Path.of("../docs/reference/settings.md"))
                + Files.readString(Path.of("../otedama-pool/src/test/resources/promise/settings.txt"));
        Map<String, Object> variables = new HashMap<>();
        Pattern.compile("(?m)^(?:\\| `)?([\\w.]+)(?:\\[]| takes a list|`.*[,;] a list)")
                .matcher(known)
                .results()
                // These name one plugin each, although a list of one is accepted.
                .filter(list -> !List.of("login", "family").contains(list.group(1)))
                .forEach(list -> variables.put(
                        "OTEDAMA_" + list.group(1).replace('.', '_').toUpperCase(Locale.ROOT) + "_0", "x"));
        assertThat(withVariables(variables).values()).hasSameSizeAs(variables).hasSizeGreaterThan(10);
    }

    @Test
    void variableWithUnderscoreSeparatedWordsHasSamePrecedence() {
        environment
                .getPropertySources()
                .addLast(new MapPropertySource(
                        "arguments", Map.of("otedama.start-timeout", "5", "otedama.http", "off")));
        assertThat(withVariables(Map.of(
                                "OTEDAMA_START_TIMEOUT", "6", "OTEDAMA_HTTP_ACCESS", "none", "OTEDAMA_HTTP_FILE", "x"))
                        .variables())
                .containsOnlyKeys("OTEDAMA_HTTP_ACCESS");
    }

    @Test
    void firstPropertyIsReadAfterByteOrderMark() throws IOException {
        Path file = Files.writeString(directory.resolve("application.properties"), "\uFEFFotedama.login=customers\r\n");
        new PropertiesPropertySourceLoader()
                .load("file", new FileSystemResource(file))
                .forEach(environment.getPropertySources()::addLast);
        assertThat(new SpringSettings(environment).values()).containsOnly(entry("login", "customers"));
    }
}
