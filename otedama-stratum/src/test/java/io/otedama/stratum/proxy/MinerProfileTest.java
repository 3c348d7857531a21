package io.otedama.stratum.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.otedama.chain.Difficulty;
import io.otedama.chain.Target;
import io.otedama.session.PasswordOptions;
import io.otedama.session.PoissonVardiff;
import io.otedama.session.VardiffConfig;
import io.otedama.testkit.Allocation;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the translation of a miner's V1 login into Stratum V2 terms. */
class MinerProfileTest {
    private static final Target HARD = Difficulty.of("1e14").toTarget(1);
    private static final String ADDRESS = "1BvBMSEYstWetqTFn5Au4m4GFg7xJaNVN2";

    @Test
    void addressInPasswordIsAppendedToUserNameButSecretIsNot() {
        assertThat(MinerProfile.userIdentity("farm.one", ADDRESS + ",d=5,secretsecretsecretsecretsecret"))
                .isEqualTo("farm.one." + ADDRESS);
    }

    @Test
    void longPasswordAndDifficultyCostLittle() {
        String password = ADDRESS + ",abcdefghijkmnopqrstuvwxyz".repeat(600);
        String difficulty = "1." + "1".repeat(16_000);

        assertThat(MinerProfile.userIdentity("farm.one", password)).isEqualTo("farm.one." + ADDRESS);
        assertThat(Allocation.bytesPerCall(0, 1, () -> MinerProfile.userIdentity("farm.one", password)))
                .isLessThan(600_000);
        assertThat(Allocation.bytesPerCall(1, 1, () -> MinerProfile.UNKNOWN.withSuggestedDifficulty(difficulty)))
                .isLessThan(difficulty.length());
    }

    @Test
    void difficultyOptionsBecomeHashrateAndMaximumTarget() {
        MinerProfile profile = MinerProfile.UNKNOWN.withOptions(PasswordOptions.parse("farm.one", "sd=5,000,md=64"));
        assertThat(profile.maxTarget(1, HARD)).isEqualTo(Difficulty.of(64).toTarget(1));
        assertThat(profile.hashrate(1))
                .as("of a share of 8,192 each 5 s")
                .isCloseTo(4_295_032_833f * 8_192 / 5, withinPercentage(1));
    }

    /**
     * The pool's policy receives the requested difficulty as the proxy encodes it, and its target is translated back.
     */
    @ParameterizedTest
    @ValueSource(longs = {1, 65_536})
    void requestedDifficultyRoundTripsExactly(long multiplier) {
        for (String requested : List.of("0.15", "500", "4096", "50000", "123456.7")) {
            for (MinerProfile profile : List.of(
                    MinerProfile.UNKNOWN.withSuggestedDifficulty(requested),
                    MinerProfile.UNKNOWN.withOptions(PasswordOptions.parse("farm.one", "sd=" + requested)),
                    MinerProfile.UNKNOWN
                            .withOptions(PasswordOptions.parse("farm.one", "d=" + requested))
                            .withSuggestedDifficulty("7"))) {
                BigInteger hashes = new BigDecimal(Objects.requireNonNull(profile.hashrate(multiplier))).toBigInteger();
                Difficulty poolDifficulty = new PoissonVardiff(VardiffConfig.defaults())
                        .difficultyFor(hashes, multiplier)
                        .max(Difficulty.notEasierThan(profile.maxTarget(multiplier, HARD), multiplier));
                assertThat(profile.minerTargetFor(poolDifficulty.toTarget(multiplier), multiplier)
                                .difficulty())
                        .hasToString(requested);
            }
        }
    }

    @Test
    void optionsThatCannotBeForwardedAreReported() {
        List<String> log = new ArrayList<>();
        String password = "c=BTC,d=fast,doge=" + ADDRESS;
        assertThat(MinerProfile.describeIgnoredOptions(PasswordOptions.parse("farm.one", password), password, log::add))
                .contains("'d=fast' is not a valid difficulty option", "not understood: c=; ");
        assertThat(log).hasSize(1);
        assertThat(MinerProfile.describeIgnoredOptions(PasswordOptions.parse("farm.one", "x"), "x", log::add))
                .isEmpty();
        assertThat(log).hasSize(1);
    }
}
