package io.otedama;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.otedama.host.OwnAccounts;
import io.otedama.spi.Admission;
import io.otedama.spi.MinerAuthenticator;
import io.otedama.spi.Owner;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the restrictions on what an application's authenticator may admit. */
class OwnAccountsTest {
    private final MinerAuthenticator names = new OwnAccounts(MinerAuthenticator.everybody());

    @ParameterizedTest
    @ValueSource(
            strings = {
                "chain",
                "pool:fee",
                "pool:reserve",
                "pool:rounding",
                "chain.rig1",
                "bob.NMC=chain",
                "bob.DOGE=a.NMC=pool:fee.rig"
            })
    void nobodyMinesForThePoolsOwnAccounts(String user) {
        assertThat(names.admit(user, ""))
                .isInstanceOfSatisfying(
                        Admission.Refused.class,
                        refused -> assertThat(refused.reason()).contains("reserved account"));
    }

    @Test
    void theAddressThatAnUpstreamPaysToIsReserved() {
        MinerAuthenticator pool = new OwnAccounts(MinerAuthenticator.everybody(), List.of("BCRT1QPAYSTO"));

        assertThat(pool.admit("bcrt1qpaysto.rig", "x")).isNotInstanceOf(Admission.Admitted.class);
        assertThat(pool.admit("bcrt1qminer.rig", "x")).isInstanceOf(Admission.Admitted.class);
    }

    @Test
    void everybodyElseIsAsked() {
        assertThat(names.admit("chains.rig1", "")).isEqualTo(Admission.admitted(Owner.of("chains")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\uD83D\uDD25rig1", "M\u00fcller", "a\nb"})
    void aWorkersNameIsOneThatJournalsCanKeep(String name) {
        assertThatThrownBy(() -> Admission.admitted(Owner.of("alice"), name))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("printable ASCII");
    }
}
