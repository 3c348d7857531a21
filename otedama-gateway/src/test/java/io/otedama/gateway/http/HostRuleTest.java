package io.otedama.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.security.AddressRange;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostRuleTest {
    private static final List<String> ORIGINS = List.of("https://Pool.example:8443");

    private final HostRule local = new HostRule(
            InetAddress.getLoopbackAddress(), ORIGINS, new Addresses(List.of(AddressRange.parse("10.0.0.0/24"))));

    @ParameterizedTest
    @NullSource
    @ValueSource(
            strings = {
                "127.0.0.1",
                "127.9.9.9",
                "::1",
                "[::1]",
                "localhost",
                "LOCALHOST",
                "a.localhost",
                "pool",
                "umbrel.local",
                "pool.home.arpa",
                "POOL.example"
            })
    void acceptsHostNamesThatAnAttackerCannotControl(String host) {
        assertThat(local.isTrusted(host)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "evil.example",
                "127.0.0.1.evil.example",
                "pool.example.evil.example",
                "1.2.3.4x",
                "local.evil.example",
                "evil.example."
            })
    void rejectsForeignHostNames(String host) {
        assertThat(local.isTrusted(host)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "192.168.1.20, 8080, 8080, true",
        "127.0.0.1, 8080, 8080, true",
        "fd00::5, 8080, 8080, true",
        "192.168.1.20, -1, 80, true",
        "203.0.113.7, 8080, 8080, false", // A visitor of a public pool.
        "2001:db8::7, 8080, 8080, false",
        "10.0.0.2, 8080, 8080, false", // A trusted proxy.
        "127.0.0.1, -1, 8080, false" // An unlisted proxy on port 80 or 443.
    })
    void onlyDirectPrivateNetworkClientsAreExposedToDnsRebinding(
            String peer, int hostPort, int listenPort, boolean isDirect) throws UnknownHostException {
        assertThat(local.isDirect(InetAddress.getByName(peer), hostPort, listenPort))
                .isEqualTo(isDirect);
    }
}
