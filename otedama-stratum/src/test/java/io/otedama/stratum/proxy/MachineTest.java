package io.otedama.stratum.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.otedama.chain.Difficulty;
import io.otedama.session.PasswordOptions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a machine's login says, in the words of Stratum V2. */
@SuppressWarnings("removal")
class MachineTest {
    private static final String ADDRESS = "1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2";

    @Test
    void anAddressAloneGoesWithTheUserNameAndASecretDoesNot() {
        assertThat(Machine.userIdentity("farm.one", ADDRESS + ",d=5,secretsecretsecretsecretsecret"))
                .isEqualTo("farm.one." + ADDRESS);
    }

    @Test
    void difficultiesAreAHashRateAndATarget() {
        Machine machine = Machine.UNKNOWN.wishing(PasswordOptions.parse("farm.one", "d=5,000,md=64"), 1);
        assertThat(machine.easiest()).isEqualTo(Difficulty.of(64).toTarget(1));
        assertThat(machine.hashrate()).as("of a share each 5 s").isCloseTo(4_295_032_833f * 1000, withinPercentage(1));
    }

    @Test
    void whatNoPoolWillHearOfIsTold() {
        List<String> log = new ArrayList<>();
        String password = "c=BTC,d=fast,doge=" + ADDRESS;
        assertThat(Machine.unclear(PasswordOptions.parse("farm.one", password), password, log::add))
                .contains("'d=fast' is no difficulty", "not understood: c=; ");
        assertThat(log).hasSize(1);
        assertThat(Machine.unclear(PasswordOptions.parse("farm.one", "x"), "x", log::add))
                .isEmpty();
        assertThat(log).hasSize(1);
    }
}
