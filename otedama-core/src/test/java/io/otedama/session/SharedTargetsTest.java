package io.otedama.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Difficulty;
import io.otedama.chain.ShareTarget;
import io.otedama.chain.Target;
import org.junit.jupiter.api.Test;

class SharedTargetsTest {
    @Test
    void collidingCacheKeysGetTheirOwnResults() {
        for (int whole = 1; whole <= 2 * SharedTargets.SLOTS; whole++) {
            Difficulty difficulty = Difficulty.of(whole);
            Target network = difficulty.toTarget(1);
            for (long multiplier : new long[] {1, 1, 65_536, 1}) {
                assertThat(SharedTargets.shareTarget(difficulty, multiplier))
                        .isEqualTo(ShareTarget.of(difficulty, multiplier));
                assertThat(SharedTargets.networkLimit(network, multiplier).powerOfTwo())
                        .isEqualTo(Difficulty.powerOfTwoFor(network, multiplier));
            }
        }
    }
}
