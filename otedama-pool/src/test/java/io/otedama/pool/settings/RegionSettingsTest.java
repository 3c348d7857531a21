package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.pool.testkit.ReservedPort;
import io.otedama.region.VerifyingKey;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The {@code region} and {@code regions} sections as people write them. Nothing here connects. */
class RegionSettingsTest {
    private static final ReservedPort PORT = new ReservedPort();
    private static final String KEY = "01".repeat(32);
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";
    private static final String BASE = "nodes: http://u:p@NODE\ndata: pool\n";
    private static final String SERVER = BASE + "region: {name: eu1, kafka: 'BROKER', mainKey: " + KEY + "}\n";
    private static final String MAIN =
            BASE + "address: " + ADDRESS + "\nregions: {kafka: 'BROKER', servers: [{name: eu1, key: " + KEY + "}]}\n";

    @TempDir
    private Path directory;

    @AfterAll
    static void releasePort() throws IOException {
        PORT.close();
    }

    private PoolSettings read(String yaml, Map<String, String> variables) throws IOException {
        Path file = Files.writeString(directory.resolve("pool.yaml"), yaml.replaceAll("NODE|BROKER", PORT.address()));
        return PoolOptions.ofHost(file, Map.of(), variables, PluginSettings.HostObjects.NONE)
                .load();
    }

    private void assertOnlyProblem(String yaml, String key, String text) {
        assertThatThrownBy(() -> read(yaml, Map.of()))
                .hasMessageContaining(text)
                .hasMessageNotContaining("hunter2")
                .isInstanceOfSatisfying(
                        ConfigurationException.class,
                        e -> assertThat(e.problems())
                                .extracting(ConfigProblem::key)
                                .containsExactly(key));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            address: x | address
            payout: tides | payout
            wallet: x | wallet
            walletPassphrase: hunter2 | walletPassphrase
            payments: {threshold: 5} | payments
            manualPayments: true | manualPayments
            accounts: {logins: names} | accounts
            minerPassword: hunter2 | minerPassword
            upstreams: [{name: own}] | upstreams
            replica: {name: a} | replica
            regions: {topicPrefix: a} | regions
            merged: [{chain: dogecoin, nodes: "http://u:p@NODE", address: x}] | merged[0].address
            merged: [{chain: dogecoin, nodes: "http://u:p@NODE", wallet: x}] | merged[0].wallet
            """)
    void eachSettingOfTheMainPoolIsOneErrorOnAServer(String line, String key) {
        assertOnlyProblem(SERVER + line, key, "regional server");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            data: pool | '' | region | Set data
            eu1 | eu_1 | region.name | lower-case letters
            name: eu1, | '' | region.name | is missing
            mainKey: 01 | mainKey: hunter2 | region.mainKey | regions key
            BROKER | 127.0.0.1 | region.kafka | HOST:PORT
            BROKER | SASL_SSL://u:hunter2@BROKER | region.kafka | kafkaProperties
            eu1 | eu1, maxLag: 0 | region.maxLag | 30m
            eu1 | eu1, topicPrefix: a/b | region.topicPrefix | letters
            """)
    void serverMistakeNamesItsKeyAndRemedy(String right, String wrong, String key, String remedy) {
        assertOnlyProblem(SERVER.replace(right, wrong), key, remedy);
    }

    @Test
    void mainPoolMistakesNameTheirKeyAndRemedy() {
        assertOnlyProblem(MAIN + "payout: tides", "payout", "tides:direct=no");
        assertOnlyProblem(MAIN.replace("data: pool", ""), "regions", "Set data");
        assertOnlyProblem(MAIN.replace("}]", "}, {name: EU1, key: " + KEY + "}]"), "regions.servers", "twice");
        assertOnlyProblem(MAIN.replace("}]", ", stratum: localhost}]"), "regions.servers[0].stratum", "HOST:PORT");
    }

    @Test
    void clusterNodeDoesNotCreateItsOwnKey() throws IOException {
        PoolSettings node =
                read(MAIN + "replica: {name: a, members: 'a@NODE'}", Map.of("OTEDAMA_DATA", directory.toString()));

        assertThatThrownBy(() -> node.regions().key(node)).hasMessageContaining("copy that file");
    }

    @Test
    void keyOfOnlyDigitsStaysTextAndMoneroNeedsNoAddress() throws IOException {
        assertThat(read(SERVER + "family: monero", Map.of()).region().mainKey().hex())
                .isEqualTo(KEY);
    }

    @Test
    void variablesAloneDescribeAServer() throws IOException {
        RegionSettings region = read(
                        BASE,
                        Map.of(
                                "OTEDAMA_REGION_NAME",
                                "otedama-region-0",
                                "OTEDAMA_REGION_KAFKA",
                                PORT.address() + ", " + PORT.address(),
                                "OTEDAMA_REGION_KAFKA_PROPERTIES",
                                "client.properties",
                                "OTEDAMA_REGION_MAIN_KEY",
                                KEY,
                                "OTEDAMA_REGION_KEY_FILE",
                                "own.key",
                                "OTEDAMA_REGION_MAX_LAG",
                                "2h"))
                .region();

        assertThat(region)
                .isEqualTo(new RegionSettings(
                        "otedama-region-0",
                        new KafkaSettings(
                                "region",
                                List.of(PORT.address(), PORT.address()),
                                Path.of("client.properties"),
                                "otedama"),
                        new VerifyingKey(KEY),
                        Duration.ofHours(2),
                        Path.of("own.key")));
    }

    @Test
    void kubernetesServiceVariablesDoNotMakeTheMainPoolAServer() throws IOException {
        PoolSettings main = read(
                MAIN,
                Map.of(
                        "OTEDAMA_REGION_SERVICE_HOST",
                        "127.0.0.1",
                        "OTEDAMA_REGION_PORT",
                        "tcp://" + PORT.address(),
                        "OTEDAMA_REGIONS_SERVERS",
                        "[{name: a, key: " + KEY + "}, {name: b, key: " + KEY + "}]"));

        assertThat(main.region()).isNull();
        assertThat(main.regions().servers()).hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,false", "UTF-8,true", "UTF-16LE,true", "UTF-16BE,true", "ISO-8859-1,false"})
    void kafkaPropertiesAreReadAsEditorsSaveThem(Charset charset, boolean hasMark) throws IOException {
        String text =
                "security.protocol = \"SASL_SSL\" \r\n# note\r\nsasl.jaas.config=M\u00a0required \\\r\n  password=\"é\u00a0\";";
        Path file = Files.writeString(directory.resolve("client"), (hasMark ? "\ufeff" : "") + text, charset);

        assertThat(KafkaProperties.read("key", file))
                .isEqualTo(Map.of(
                        "security.protocol", "SASL_SSL", "sasl.jaas.config", "M required password=\"é\u00a0\";"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sasl.jaas.config=M required \\ \n password=\"hunter2\";",
                "ssl.key.password=hunter2\\user",
                "{\"hunter2\": 1}"
            })
    void malformedKafkaPropertiesAreReportedWithoutTheirSecrets(String text) throws IOException {
        Path file = Files.writeString(directory.resolve("client"), text);

        assertThatThrownBy(() -> KafkaProperties.read("key", file))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(file.toString())
                .hasMessageNotContaining("hunter2");
    }
}
