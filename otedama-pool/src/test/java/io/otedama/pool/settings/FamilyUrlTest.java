package io.otedama.pool.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.internal.UrlAuthority;
import io.otedama.monero.rpc.MoneroRpc;
import io.otedama.pool.input.EnvironmentText;
import io.otedama.pool.input.Problems;
import io.otedama.pool.input.Section;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FamilyUrlTest {
    private final Problems problems = new Problems(key -> key);

    private URI read(Map<String, String> node) {
        return FamilyUrl.ofSection(new Section("", node, problems, new EnvironmentText(name -> null)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        127.0.0.1:18081                         | 127.0.0.1:18081 |
        HTTP://localhost:18081/json_rpc         | localhost:18081 |
        http://[::1]:18081/                     | [::1]:18081     |
        http://pool:p@ss/w+rd@127.0.0.1:18081   | 127.0.0.1:18081 | pool:p@ss/w+rd
        http://pool:p%40ss@127.0.0.1:18081      | 127.0.0.1:18081 | pool:p@ss
        http://pool:100%@127.0.0.1:18081        | 127.0.0.1:18081 | pool:100%
        """)
    void acceptsCommonUrlNotations(String url, String name, String login) {
        URI read = read(Map.of("url", url));

        assertThat(FamilySettings.nameOf(read)).isEqualTo(name);
        assertThat(read.getUserInfo()).isEqualTo(login);
    }

    /** Docker Compose and Umbrel use such host names. The test never connects to this one. */
    @Test
    void aHostNameMayContainUnderscores() {
        URI read = read(Map.of("url", "http://pool:p@ss:w+rd%25@monero_monerod_1:18081"));

        assertThat(FamilySettings.nameOf(read)).isEqualTo("monero_monerod_1:18081");
        assertThat(UrlAuthority.of(read).orElseThrow().userInfo()).isEqualTo("pool:p@ss:w+rd%");
        try (MoneroRpc client = new MoneroRpc("nodes", read, Duration.ofSeconds(1))) {
            assertThat(client.name()).isEqualTo("monero_monerod_1:18081");
        }
    }

    @Test
    void aSeparatePasswordIsTakenLiterally() {
        assertThat(read(Map.of("url", "localhost:18081", "user", "pool", "password", "a%40b"))
                        .getUserInfo())
                .isEqualTo("pool:a%40b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://pool:secret@localhost", "pool:secret@localhost:99999", "pool:secret@a_^b:1"})
    void anInvalidUrlIsReportedWithoutItsPassword(String url) {
        assertThat(read(Map.of("url", url))).isNull();
        assertThat(problems.list()).singleElement().asString().contains("url").doesNotContain("secret");
    }
}
