package io.otedama.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.error.ConfigurationException;
import io.otedama.spi.Admission;
import io.otedama.spi.MinerAuthenticator;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MinerPasswordTest {
    private static final String SECRET = "c0rrect.horse";

    private final List<String> delegateCalls = new ArrayList<>();
    private final MinerAuthenticator login = MinerPassword.of(SECRET).protect((user, password) -> {
        delegateCalls.add(user + " " + password);
        return MinerAuthenticator.everybody().admit(user, password);
    });

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bob.rig|c0rrect.horse",
                "bob.rig|' c0rrect.horse '",
                "bob.rig|d=512,c0rrect.horse",
                "bob.rig|c0rrect.horse; d=512",
                "bob.rig.password=c0rrect.horse|''",
                "bob.rig.password=old|c0rrect.horse",
                "bob.rig.Password=c0rrect.horse|c0rrect.horse",
                "bob.rig,password=c0rrect.horse|''",
                "bob.rig_password=c0rrect.horse|''",
                "bob.password=c0rrect.horse.rig|''", // A translator proxy appends the miner's name.
                "bob.rig|password=c0rrect.horse",
                "bob.rig|c0rrect.horse,c0rrect.horse"
            })
    void correctPasswordAdmitsAndIsNotForwarded(String user, String password) {
        assertThat(login.admit(user, password))
                .isInstanceOfSatisfying(
                        Admission.Admitted.class,
                        admitted -> assertThat(admitted.worker()).isEqualTo("bob.rig"));
        assertThat(delegateCalls).singleElement().asString().doesNotContain(SECRET);
        assertThat(delegateCalls.get(0).contains("d=512")).isEqualTo(password.contains("d=512"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bob|x",
                "bob|''",
                "bob|c0rrect",
                "bob|C0RRECT.HORSE",
                "bob|c0rrect.horse2",
                "bob.password=|x",
                "bob.password=c0rrect.horse2|x",
                // One login must not be able to test a whole word list.
                "bob|a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,c0rrect.horse",
                "c0rrect.horse|x",
                ".password=c0rrect.horse|x"
            })
    void wrongPasswordCountsAsFailedLogin(String user, String password) {
        assertThat(login.admit(user, password))
                .isInstanceOfSatisfying(
                        Admission.Refused.class,
                        rejection -> assertThat(rejection.loginFailed()).isTrue());
        assertThat(delegateCalls).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "two words", "a,b", "a;b", "d=1", "pässword", "d:500", "md5", "Diff2024"})
    void rejectsPasswordThatMinersCannotSend(String secret) {
        assertThatThrownBy(() -> MinerPassword.of(secret))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("minerPassword");
    }

    @ParameterizedTest
    @ValueSource(strings = {".DOGE=address", ",d=512", ".sd=64.DOGE=address"})
    void optionsMayFollowThePasswordInAUserName(String options) {
        assertThat(login.admit("bob.rig.password=" + SECRET + options, "")).isInstanceOf(Admission.Admitted.class);
        assertThat(delegateCalls).containsExactly("bob.rig" + options + " ");
    }
}
