package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.otedama.error.ConfigProblem;
import io.otedama.error.ConfigurationException;
import io.otedama.gateway.view.Explorer;
import io.otedama.gateway.view.PoolSite;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

class DashboardSettingsTest {
    private final Problems problems = new Problems(key -> key);

    private DashboardSettings read(String yaml) {
        Map<String, Object> document = new Yaml().load("dashboard: {" + yaml + "}");
        return DashboardSettings.read(new Section("", document, problems, new EnvironmentText(name -> null)));
    }

    @ParameterizedTest
    @CsvSource({
        "pool.example.org, pool.example.org,",
        "pool.example.org:443, pool.example.org, 443",
        "stratum+tcp://10.0.0.2:3333/, 10.0.0.2, 3333",
        "[2001:db8::1]:3333, [2001:db8::1], 3333"
    })
    void stratumHostAcceptsCommonNotations(String written, String host, @Nullable Integer port) {
        DashboardSettings settings = read("stratumHost: '" + written + "'");
        problems.throwIfAny();
        assertThat(settings.stratumHost()).isEqualTo(host);
        assertThat(settings.stratumPort()).isEqualTo(port);
    }

    @Test
    void dashboardFeaturesAreEnabledUnlessTurnedOff() {
        PoolSite site =
                read("devices: off, explorers: [{coin: btc, url: 'https://a.example/', transaction: 'https://a.example/t?q={id}'}]")
                        .site();
        problems.throwIfAny();
        assertThat(site.leaderboard()).isTrue();
        assertThat(site.devices()).isFalse();
        assertThat(site.explorers().values())
                .containsExactly(new Explorer(
                        "https://a.example/block/{id}",
                        "https://a.example/t?q={id}",
                        "https://a.example/address/{id}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "stratumHost: 'a b'|dashboard.stratumHost",
                "stratumHost: 'a:70000'|dashboard.stratumHost",
                "leaderboard: maybe|dashboard.leaderboard",
                "name: 'a\u202eb'|dashboard.name",
                "stratumHost: 'a\u200db'|dashboard.stratumHost",
                "nmae: x|dashboard.nmae",
                "explorers: [{coin: BTC, url: 'javascript:alert(1)'}]|dashboard.explorers[0].url",
                "explorers: [{coin: BTX, url: 'https://a.example'}]|dashboard.explorers[0].coin",
                "explorers: [{coin: BTC, url: 'https://a.example', block: 'https://a.example/b'}]|dashboard.explorers[0].block"
            })
    void invalidValueIsReportedByKey(String yaml, String key) {
        read(yaml);
        assertThat(catchThrowableOfType(ConfigurationException.class, problems::throwIfAny)
                        .problems())
                .extracting(ConfigProblem::key)
                .containsExactly(key);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Family \ud83d\udc68\u200d\ud83d\udc69\u200d\ud83d\udc67", // joined emoji
                "\u0645\u06cc\u200c\u06a9\u0627\u0648", // Persian, with a non-joiner
                "Melting \ud83e\udee0", // newer than Java 17's Unicode tables
                "Wales \ud83c\udff4\udb40\udc67\udb40\udc62\udb40\udc77\udb40\udc6c\udb40\udc73\udb40\udc7f" // tags
            })
    void aNameMayUseAnyScriptOrEmoji(String name) {
        Section root = new Section(
                "",
                Map.of("dashboard", Map.of("name", name, "contact", name)),
                problems,
                new EnvironmentText(variable -> null));
        PoolSite site = DashboardSettings.read(root).site();
        problems.throwIfAny();
        assertThat(site.name()).isEqualTo(name).isEqualTo(site.contact());
    }
}
