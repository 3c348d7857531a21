package io.otedama.monero.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class XmrigLoginTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ADDRESS          | x  | ''     | ADDRESS        | x
        ADDRESS+50       | x  | ''     | ADDRESS        | x,d=50
        ADDRESS.rig+50   | '' | shed   | ADDRESS.rig    | d=50
        ADDRESS+50.rig   | x  | ''     | ADDRESS.rig    | x,d=50
        ' ADDRESS '      | x  | shed 7 | ADDRESS.shed_7 | x
        ADDRESS.c++      | x  | ''     | ADDRESS.c++    | x
        ADDRESS.password=a+1        | x | shed | ADDRESS.shed.password=a+1 | x
        ADDRESS.rig+50.password=a.b | x | ''   | ADDRESS.rig.password=a.b  | x,d=50
        """)
    void translatesXmrigLoginFormatsToEngineFormat(
            String login, String password, String rigId, String user, String options) {
        assertThat(XmrigLogin.of(login, password, rigId)).isEqualTo(new XmrigLogin(user, options));
    }

    @Test
    void longWorkerNameIsTruncatedButEmbeddedPasswordIsKept() {
        String address = "4".repeat(106);
        String password = ".password=correct-horse-battery-staple";

        assertThat(XmrigLogin.of(address + "." + "w".repeat(30) + password, "x", "")
                        .user())
                .isEqualTo(address + "." + "w".repeat(20) + password);
    }
}
