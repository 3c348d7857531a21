package io.otedama.p2p.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberTest {
    private static final String KEY = "ab".repeat(32);

    @Test
    void parsesKeyWithOptionalHostAndPort() {
        assertThat(Member.parse(" " + KEY.toUpperCase(java.util.Locale.ROOT) + "@pool.example:4000 "))
                .isEqualTo(new Member(new PeerKey(KEY), "pool.example", 4000));
        assertThat(Member.parse(KEY + "@pool.example")).isEqualTo(new Member(new PeerKey(KEY), "pool.example", 3340));
        assertThat(Member.parse(KEY + "@[::1]:4000")).isEqualTo(new Member(new PeerKey(KEY), "::1", 4000));
        assertThat(Member.parse(KEY + "@[::1]")).isEqualTo(new Member(new PeerKey(KEY), "::1", 3340));
        assertThat(Member.parse(KEY)).isEqualTo(new Member(new PeerKey(KEY), null, 0));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "pool.example:3340",
                "@pool.example",
                "KEY@::1",
                "KEY@host:99999",
                "KEY@host:x",
                "KEY@",
                "KEY@my host",
                "KEY@host:1/x"
            })
    void rejectsInvalidTextWithRemedy(String text) {
        assertThatThrownBy(() -> Member.parse(text.replace("KEY", KEY)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageMatching("(?s).*(federation key|KEY@).*");
    }

    @Test
    void remedyMatchesTheMistake() {
        assertThatThrownBy(() -> Member.parse(KEY + "@a:1," + KEY + "@b:1")).hasMessageContaining("write a list");
        assertThatThrownBy(() -> Member.parse(KEY + ", " + KEY)).hasMessageContaining("write a list");
        assertThatThrownBy(() -> Member.parse(KEY + "@http://a:1")).hasMessageContaining("KEY@HOST:PORT");
        assertThatThrownBy(() -> Member.parse(KEY + "@::1")).hasMessageContaining("KEY@[::1]");
    }
}
