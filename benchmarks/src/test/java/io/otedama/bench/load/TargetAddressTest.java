package io.otedama.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TargetAddressTest {
    private final List<String> problems = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1:3333", "127.8.9.10:1", "localhost:3333", "[::1]:3333"})
    void acceptsLocalHost(String text) {
        assertThat(LoadPlan.parseTarget(text, false, problems).getPort()).isPositive();
        assertThat(problems).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.1:3333", "0.0.0.0:3333", "[2001:db8::1]:3333"})
    void rejectsRemoteHost(String text) {
        LoadPlan.parseTarget(text, false, problems);
        assertThat(problems).singleElement().asString().contains("--i-own-this-server");
    }

    @Test
    void acceptsRemoteHostWithOwnershipFlag() {
        LoadPlan.parseTarget("192.0.2.1:3333", true, problems);
        assertThat(problems).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "127.0.0.1", ":3333", "127.0.0.1:0", "127.0.0.1:65536", "127.0.0.1:port"})
    void reportsMalformedAddress(String text) {
        LoadPlan.parseTarget(text, false, problems);
        assertThat(problems).singleElement().asString().contains("HOST:PORT");
    }
}
