package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.testkit.CommandRun;
import io.otedama.pool.testkit.TestPlugins;
import io.otedama.spi.MinerAuthenticator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PluginSettingsTest {
    private static final String SECRET = "hunter2";
    private static final String VALID_YAML =
            "nodes: http://u:p@127.0.0.1:1\naddress: bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080\n";

    @TempDir
    Path directory;

    private PoolSettings read(String yaml, Map<String, String> variables) throws IOException {
        TestPlugins.CALLS.clear();
        Path file = Files.writeString(directory.resolve("pool.yaml"), VALID_YAML + yaml);
        return PoolOptions.ofHost(file, Map.of(), variables, PluginSettings.HostObjects.NONE)
                .load(new EnvironmentText(variables::get));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "listeners:\n  - block-table:url=a,every=5\n  - block-table\n",
                "listeners: [block-table:url=a,every=5, block-table]",
                "listeners: block-table:url=a,every=5,block-table",
                "listeners:\n  - 'Block-Table: URL = a , Every=05,'\n  - \"block-table:\"\n",
                "listeners: block-table:url=${URL},every=${FIVE}, block-table",
                "listeners: ['${FIRST}', block-table]"
            })
    void listNotationsAreEquivalent(String yaml) throws IOException {
        assertThat(read(yaml, Map.of("URL", "a", "FIVE", "5", "FIRST", "block-table:url=a,every=5"))
                        .plugins()
                        .listeners())
                .hasSize(2);
        assertThat(TestPlugins.CALLS).containsExactly("block-table has a x 5", "block-table has  x 10");
    }

    @Test
    void valueKeepsSpecialCharactersAndQuotedOrSubstitutedCommas() throws IOException {
        PoolSettings settings =
                read("login: customers:url='db://h1,h2/x?a=1&b=2',password=${PW}", Map.of("PW", "a,every=3 ${B}"));
        assertThat(TestPlugins.CALLS).containsExactly("customers has db://h1,h2/x?a=1&b=2 a,every=3 ${B} 10");
        assertThat(settings.toString()).contains("login.customers").doesNotContain("h1", "every=3");

        read("login: nobody", Map.of("OTEDAMA_LOGIN", "customers:url=u,password=${PW}"));
        assertThat(TestPlugins.CALLS).containsExactly("customers has u ${PW} 10");
    }

    @Test
    void allErrorsAreListedTogetherWithPluginJar() {
        ConfigurationException error = catchThrowableOfType(
                ConfigurationException.class,
                () -> read(
                        "login: customers:every=0,pasword=" + SECRET
                                + "\nlisteners: blocks\nmetrics: metrics-file:fail=soon,file=a,file=b",
                        Map.of()));
        assertThat(error.problems())
                .extracting(ConfigProblem::key)
                .containsExactly(
                        "login.customers.url",
                        "login.customers.every",
                        "login.customers.pasword",
                        "listeners",
                        "metrics.metrics-file.file",
                        "metrics.metrics-file.fail");
        assertThat(error)
                .hasMessageContaining("no ListenerPlugin is called 'blocks'. There are block-table (")
                .hasMessageContaining("is missing (" + TestPlugins.Login.class.getName() + " in ")
                .hasMessageNotContaining(SECRET);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "login: customers:url=db://u:hunter2@h,fail=configure",
                "login: customers:url=a,password=hunter2,fail=configure",
                "login: customers:url=db://u:hunter2@h,password=hunter2,fail=configure",
                "login: customers:url=a,password=my,hunter2",
                "login: customers:url=a,every=hunter2",
                "login: customers password=hunter2",
                "login: password=hunter2",
                "login: customers:hunter2",
                "login: {name: customers, password: hunter2}",
                "login: [customers:url=hunter2, customers:url=b]",
                "listeners: [block-table:password=my,very,hunter2]",
                "listeners:\n  - block-table: password=hunter2",
                "metrics: nothing:password=my,hunter2"
            })
    void errorsNeverRevealSecrets(String yaml) {
        ConfigurationException error = catchThrowableOfType(ConfigurationException.class, () -> read(yaml, Map.of()));
        assertThat(error).hasMessageNotContaining(SECRET).hasNoCause();
    }

    @Test
    void unsetVariableCausesSingleError() {
        assertThat(catchThrowableOfType(
                                ConfigurationException.class, () -> read("login: customers:url=${URL}", Map.of()))
                        .problems())
                .singleElement()
                .asString()
                .startsWith("login.customers.url: the environment variable ${URL} is not set");
    }

    @Test
    void detectsPasswordInWorldReadableFile() throws IOException {
        Path file = Files.createFile(directory.resolve("open.yaml"));
        assertThat(file.toFile().setReadable(true, false)).isTrue();
        assertThat(FileWarnings.exposesSecret(file, Map.of("login", "customers:password=" + SECRET)))
                .isTrue();
        assertThat(FileWarnings.exposesSecret(file, Map.of("login", "customers:password=${PW}")))
                .isFalse();
    }

    @Test
    void offDisablesPlugins() throws IOException {
        assertThat(read("login: customers:url=u\nlisteners: none\nmetrics: false", Map.of("OTEDAMA_LOGIN", "off"))
                        .plugins())
                .isEqualTo(PluginSettings.NONE);
    }

    @Test
    void suggestsQuotesWhenCommaSplitsValue() {
        assertThat(catchThrowableOfType(
                        ConfigurationException.class,
                        () -> read("login: customers:url=jdbc:mysql://(host=a,port=1)/db", Map.of())))
                .hasMessageContaining("quotes around a value");
    }

    @Test
    void unrelatedVariableDoesNotConflictWithLoginOfHostApplication() throws IOException {
        PluginSettings.HostObjects host =
                new PluginSettings.HostObjects(MinerAuthenticator.everybody(), List.of(), List.of());
        Path file = Files.writeString(directory.resolve("pool.yaml"), VALID_YAML);
        assertThat(PoolOptions.ofHost(file, Map.of(), Map.of("OTEDAMA_LOGIN_URL", "x"), host)
                        .load()
                        .plugins()
                        .login())
                .isNull();
    }

    @Test
    void commandsThatRunNoPoolNeedNoPluginJarsOrVariables() throws IOException {
        Path file = Files.writeString(
                directory.resolve("pool.yaml"),
                VALID_YAML + "login: absent:url=${NOT_SET}\nlisteners: absent\nmetrics: absent");
        assertThat(CommandRun.of("notify", "test", "--config", file.toString()).err())
                .contains("No notification recipients");
        assertThat(CommandRun.of("replica", "status", "--config", file.toString())
                        .err())
                .contains("replica: is missing");
    }
}
