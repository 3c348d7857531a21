package io.otedama.node.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.ConfigurationException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeEndpointTest {
    private static String decodedCredentials(String url) {
        String header = NodeEndpoint.parse(url).credentials().authorization();
        byte[] text = Base64.getDecoder().decode(header.substring("Basic ".length()));
        return new String(text, StandardCharsets.UTF_8);
    }

    @Test
    void readsUserPasswordHostAndPort() {
        NodeEndpoint endpoint = NodeEndpoint.parse("http://alice:secret@node.example:8332");

        assertThat(endpoint.name()).isEqualTo("node.example:8332");
        assertThat(endpoint.scheme()).isEqualTo("http");
        assertThat(endpoint.path()).isEqualTo("/");
        assertThat(decodedCredentials("http://alice:secret@node.example:8332")).isEqualTo("alice:secret");
    }

    @Test
    void understandsHttpsPathsAndIpv6() {
        NodeEndpoint endpoint = NodeEndpoint.parse("HTTPS://a:b@[::1]:8332/wallet/w");

        assertThat(endpoint.scheme()).isEqualTo("https");
        assertThat(endpoint.host()).isEqualTo("::1");
        assertThat(endpoint.name()).isEqualTo("[::1]:8332");
        assertThat(endpoint.path()).isEqualTo("/wallet/w");
    }

    @ParameterizedTest
    @CsvSource({
        "http://u:p%40ss%3a%2F%25@h:1, u:p@ss:/%",
        "http://u:p@ss/word:x@h:1, u:p@ss/word:x",
        "http://u:a+b=@h:1, u:a+b=",
        "http://u:p@ss:w%rd/@h:1, u:p@ss:w%rd/",
        "http://u:100%@h:1/wallet/a@b, u:100%",
        "http://us%C3%A9r:p@h:1, usér:p"
    })
    void decodesSpecialCharactersInPasswords(String url, String login) {
        assertThat(decodedCredentials(url)).isEqualTo(login);
    }

    @Test
    void percentEncodedPasswordIsAlsoTriedVerbatim() {
        Credentials credentials = NodeEndpoint.parse("http://u:a%41b@h:1").credentials();
        String decoded = UserPassword.basicAuthorization("u:aAb");
        assertThat(credentials.authorization()).isEqualTo(decoded);
        assertThat(credentials.refresh(decoded)).isTrue();
        assertThat(credentials.authorization()).isEqualTo(UserPassword.basicAuthorization("u:a%41b"));
        Credentials plain = NodeEndpoint.parse("http://u:aAb@h:1").credentials();
        assertThat(plain.refresh(plain.authorization())).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "ftp://u:hunter2@h:1, neither http",
        "http:/u:hunter2@h:1, neither http",
        "http//u:hunter2@h:1, neither http",
        "http://h:1, no user and password",
        "http://hunter2@h:1, both a user and a password",
        "http://:hunter2@h:1, both a user and a password",
        "http://hunter2:@h:1, password is empty",
        "http://a%3ab:hunter2@h:1, contains a colon",
        "http://u:hunter2@h, names no port",
        "http://u:hunter2@h:0, number from 1 to 65535",
        "http://u:hunter2@h:65536, number from 1 to 65535",
        "http://u:hunter2@h:83x, number from 1 to 65535",
        "http://u:hunter2@:8332, not a name or an address",
        "http://u:hunter2@::1:8332, not a name or an address"
    })
    void parseErrorDoesNotRevealPassword(String url, String problem) {
        assertThatThrownBy(() -> NodeEndpoint.parse(url))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(problem)
                .satisfies(e -> assertThat(e.toString()).doesNotContain("hunter2"));
    }

    @Test
    void rejectsCookieCombinedWithUser() {
        assertThatThrownBy(() -> NodeEndpoint.cookie("http://u:p@h:1", Path.of(".cookie")))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("Give one of the two");
    }

    @Test
    void walletPathMayBeGivenUnencoded() {
        assertThat(NodeEndpoint.parse("http://a:b@h:1/wallet/my pool ü").path())
                .isEqualTo("/wallet/my%20pool%20%C3%BC");
        assertThat(NodeEndpoint.parse("http://a:b@h:1/wallet/my%20pool").path()).isEqualTo("/wallet/my%20pool");
    }

    @ParameterizedTest
    @CsvSource({
        "//, /, ''",
        "//wallet/w, /wallet/w, w",
        "/wallet/100%, /wallet/100%25, 100%",
        "/wallet/a@b, /wallet/a@b, a@b"
    })
    void pathIsAlwaysAValidUriPath(String written, String path, String wallet) {
        NodeEndpoint endpoint = NodeEndpoint.parse("http://a:b@h:1" + written);
        assertThat(URI.create(endpoint.path()).getPath()).isNotNull();
        assertThat(endpoint.path()).isEqualTo(path);
        assertThat(endpoint.walletName()).isEqualTo(wallet);
    }

    @Test
    void aUrlWithoutASchemeMeansHttp() {
        assertThat(NodeEndpoint.parse("u:p@127.0.0.1:8332"))
                .hasToString(NodeEndpoint.parse("http://u:p@127.0.0.1:8332").toString());
        assertThat(NodeEndpoint.cookie("localhost:8332", Path.of(".cookie")).name())
                .isEqualTo("localhost:8332");
    }
}
