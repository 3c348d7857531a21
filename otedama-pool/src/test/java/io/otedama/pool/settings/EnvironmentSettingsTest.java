package io.otedama.pool.settings;

import static io.otedama.pool.testkit.CoinOf.bitcoinOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.gateway.notify.NotifyTarget.Form;
import io.otedama.node.rpc.NodeEndpoint;
import io.otedama.pool.input.EnvironmentSettings;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnvironmentSettingsTest {
    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    private final Map<String, String> variables = new HashMap<>(Map.of(
            "OTEDAMA_ADDRESS", ADDRESS,
            "OTEDAMA_NODES", "http://a:b@127.0.0.1:1,http://a:b@127.0.0.1:2",
            "OTEDAMA_PORT", "tcp://10.0.0.7:3333",
            "OTEDAMA_SERVICE_HOST", "10.0.0.7"));

    @TempDir
    Path directory;

    private PoolSettings read(Map<String, Object> file, String... options) {
        EnvironmentSettings environmentSettings = new EnvironmentSettings(variables, Set.of(options));
        Problems problems =
                new Problems(key -> environmentSettings.sourceOf(key).orElse(key));
        EnvironmentText texts = new EnvironmentText(name -> null).with(environmentSettings);
        PoolSettings settings = new SettingsReader(new Section("", file, problems, texts), problems).read();
        assertThat(environmentSettings.typoWarnings()).isEmpty();
        return settings;
    }

    @Test
    void environmentAloneConfiguresPool() {
        variables.put("OTEDAMA_DATA", directory.toString());
        variables.put("OTEDAMA_PAYOUT", "pplns:window=3,fee=100");
        variables.put("OTEDAMA_WALLET", "http://a:b@127.0.0.1:1/wallet/pool");
        variables.put("OTEDAMA_PAYMENTS_MAXFEE", "4321");
        variables.put("OTEDAMA_GUARD_ADDRESS_SHARES", "7/8");
        variables.put("OTEDAMA_PORTS", "[{listen: 127.0.0.1:4444, difficulty: 5}]");
        variables.put("OTEDAMA_NOTIFY", "{form: telegram, to: 5, secret: 'a:b'}");
        variables.put("OTEDAMA_HTTP", "");

        PoolSettings settings = read(Map.of());

        assertThat(settings.address()).isEqualTo(ADDRESS);
        assertThat(bitcoinOf(settings).nodes())
                .extracting(NodeEndpoint::toString)
                .containsExactly("http://127.0.0.1:1/ (a:***)", "http://127.0.0.1:2/ (a:***)");
        assertThat(settings.wallet())
                .isNotNull()
                .satisfies(wallet -> assertThat(wallet.policy().maxFee()).isEqualTo(4321));
        assertThat(settings.ports().additional())
                .singleElement()
                .satisfies(port -> assertThat(port.listen().getPort()).isEqualTo(4444));
        assertThat(settings.notifyTargets())
                .singleElement()
                .satisfies(target -> assertThat(target.form()).isEqualTo(Form.TELEGRAM));
        assertThat(settings.http()).as("an empty variable is none").isNotNull();
    }

    /** Containers mount a password as a separate file. */
    @Test
    void firstListEntryHasVariableForEachKey() throws Exception {
        variables.remove("OTEDAMA_NODES");
        variables.put("OTEDAMA_NODES_URL", "http://127.0.0.1:1");
        variables.put("OTEDAMA_NODES_USER", "a");
        variables.put(
                "OTEDAMA_NODES_PASSWORD_FILE",
                Files.writeString(directory.resolve("b"), "p@:\n").toString());
        variables.put("OTEDAMA_DATA", directory.toString());
        variables.put("OTEDAMA_NOTIFY_TO", "https://a.example/hook");
        variables.put("OTEDAMA_PORTS_LISTEN", "127.0.0.1:4444");

        PoolSettings settings = read(Map.of());
        assertThat(bitcoinOf(settings).nodes())
                .extracting(NodeEndpoint::toString)
                .containsExactly("http://127.0.0.1:1/ (a:***)");
        assertThat(settings.notifyTargets()).hasSize(1);
        assertThat(settings.ports().additional()).hasSize(1);

        variables.remove("OTEDAMA_NODES_URL");
        assertThat(bitcoinOf(read(Map.of("nodes", "http://127.0.0.1:2"))).nodes())
                .extracting(NodeEndpoint::toString)
                .containsExactly("http://127.0.0.1:2/ (a:***)");
        assertThat(bitcoinOf(read(Map.of("nodes", "http://c:d@127.0.0.1:1"))).nodes())
                .as("a login that is written whole stays")
                .extracting(NodeEndpoint::toString)
                .containsExactly("http://127.0.0.1:1/ (c:***)");
    }

    @Test
    void variableOverridesFileAndOptionOverridesBoth() {
        variables.put("OTEDAMA_COINBASETAG", "/of the ${environment}/");

        Map<String, Object> file = Map.of("coinbaseTag", "/of the file/");
        assertThat(read(file).engine().coinbaseTag()).isEqualTo("/of the ${environment}/");
        assertThat(read(file, "coinbaseTag").engine().coinbaseTag()).isEqualTo("/of the file/");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{x9", "[my pool]", "{a: b}", "'[x'"})
    void stringKeyKeepsValueWhateverItsFirstCharacter(String text) throws Exception {
        variables.put("OTEDAMA_LISTEN", "[::1]:3333");
        variables.put("OTEDAMA_COINBASETAG", text);
        variables.put("OTEDAMA_NODES", "http://127.0.0.1:1");
        variables.put("OTEDAMA_NODES_USER", "a");
        variables.put(
                "OTEDAMA_NODES_PASSWORD_FILE",
                Files.writeString(directory.resolve("password"), text).toString());

        PoolSettings settings = read(Map.of());

        assertThat(settings.engine().coinbaseTag()).isEqualTo(text);
        assertThat(settings.listen().getPort()).isEqualTo(3333);
        assertThat(bitcoinOf(settings).nodes()).hasSize(1);
    }

    @Test
    void secretIsReadFromFileVariable() throws Exception {
        Path file = Files.writeString(directory.resolve("tag"), "/secret/\r\n");
        variables.put("OTEDAMA_COINBASETAG_FILE", file.toString());
        assertThat(read(Map.of()).engine().coinbaseTag()).isEqualTo("/secret/");

        variables.put("OTEDAMA_COINBASETAG_FILE", directory.resolve("missing").toString());
        assertThat(catchThrowableOfType(ConfigurationException.class, () -> read(Map.of())))
                .hasMessageContaining("OTEDAMA_COINBASETAG_FILE")
                .hasMessageContaining("cannot be read");
    }

    /** Docker keeps the quotes of an environment file, and Windows starts a file with a byte order mark. */
    @Test
    void listIsParsedDespiteQuotesAndByteOrderMark() throws Exception {
        Path file = Files.writeString(
                directory.resolve("nodes"),
                "\ufeff[http://a:b@127.0.0.1:1,\r\n http://a:b@127.0.0.1:2]\r\n",
                StandardCharsets.UTF_16LE);
        variables.remove("OTEDAMA_NODES");
        variables.put("OTEDAMA_NODES_FILE", file.toString());
        variables.put("OTEDAMA_PORTS", "'[{listen: 127.0.0.1:4444}]'");
        variables.put("OTEDAMA_HTTPORIGINS", "\"https://a.example, https://b.example,\"");

        PoolSettings settings = read(Map.of());

        assertThat(bitcoinOf(settings).nodes()).hasSize(2);
        assertThat(settings.ports().additional()).hasSize(1);
    }

    @Test
    void errorIsReportedByVariableName() throws Exception {
        Path file = Files.writeString(directory.resolve("address"), "nobody");
        variables.remove("OTEDAMA_ADDRESS");
        variables.put("OTEDAMA_ADDRESS_FILE", file.toString());
        variables.put("OTEDAMA_LIMITS_IDLEMILLIS", "long");
        variables.put("OTEDAMA_PORTS", "[{listen: 127.0.0.1:4444, difficulty: much}]");

        assertThat(catchThrowableOfType(ConfigurationException.class, () -> read(Map.of("startTimeout", "x")))
                        .problems())
                .extracting(ConfigProblem::key)
                .containsExactlyInAnyOrder(
                        "OTEDAMA_ADDRESS_FILE",
                        "OTEDAMA_LIMITS_IDLEMILLIS",
                        "OTEDAMA_PORTS[0].difficulty",
                        "startTimeout");
    }

    @Test
    void variableMaySeparateWordsOfKeyWithUnderscores() throws IOException {
        variables.put("OTEDAMA_HTTP_ACCESS", "none");
        variables.put(
                "OTEDAMA_START_TIMEOUT_FILE",
                Files.writeString(directory.resolve("seconds"), "7").toString());
        variables.put("OTEDAMA_LIMITS_IDLE_MILLIS", "123456");
        variables.put("OTEDAMA_WORK_TIMEOUT", "replaced");
        Map<String, Object> options = Map.of("http", "127.0.0.1:0", "workTimeout", "0");
        PoolSettings separated = read(options, "http", "workTimeout");
        assertThat(separated.engine().startTimeout()).hasSeconds(7);
        assertThat(separated.limits().idleMillis()).isEqualTo(123_456);
        assertThat(separated.http().access())
                .isNotEqualTo(read(Map.of("httpAccess", "miners"), "httpAccess", "workTimeout")
                        .http()
                        .access());
        assertThat(catchThrowableOfType(ConfigurationException.class, () -> read(Map.of())))
                .hasMessageContaining("OTEDAMA_WORK_TIMEOUT: ");
    }

    @Test
    void reportsMisspelledVariable() {
        EnvironmentSettings environmentSettings = new EnvironmentSettings(Map.of("OTEDAMA_ADRESS", ADDRESS), Set.of());
        Problems problems = new Problems(key -> key);
        Section root = new Section("", Map.of(), problems, new EnvironmentText(name -> null).with(environmentSettings));
        assertThat(catchThrowableOfType(ConfigurationException.class, () -> new SettingsReader(root, problems).read()))
                .isNotNull();
        assertThat(environmentSettings.typoWarnings()).containsExactly("OTEDAMA_ADRESS; did you mean OTEDAMA_ADDRESS?");
    }
}
