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
    private final MinerAuthenticator authenticator = new OwnAccounts(MinerAuthenticator.everybody());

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
    void rejectsLoginToReservedPoolAccounts(String user) {
        assertThat(authenticator.admit(user, ""))
                .isInstanceOfSatisfying(
                        Admission.Refused.class,
                        rejection -> assertThat(rejection.reason()).contains("reserved account"));
    }

    @Test
    void upstreamPayoutAddressIsReserved() {
        MinerAuthenticator withUpstream = new OwnAccounts(MinerAuthenticator.everybody(), List.of("BCRT1QPAYSTO"));

        assertThat(withUpstream.admit("bcrt1qpaysto.rig", "x")).isNotInstanceOf(Admission.Admitted.class);
        assertThat(withUpstream.admit("bcrt1qminer.rig", "x")).isInstanceOf(Admission.Admitted.class);
    }

    @Test
    void otherLoginsAreDelegated() {
        assertThat(authenticator.admit("chains.rig1", "")).isEqualTo(Admission.admitted(Owner.of("chains")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\uD83D\uDD25rig1", "M\u00fcller", "a\nb"})
    void workerNameMustBePrintableAscii(String name) {
        assertThatThrownBy(() -> Admission.admitted(Owner.of("alice"), name))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("printable ASCII");
    }
}
