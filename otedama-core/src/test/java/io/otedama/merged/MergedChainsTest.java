package io.otedama.merged;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.error.ConfigProblem;
import io.otedama.testkit.FakeMergedNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class MergedChainsTest {
    private static final int BIP320 = 0x1fffe000;

    private static MergedChain chain(String name, int id) {
        return new MergedChain(name, new FakeMergedNode(id, 0x207fffff), "address", id);
    }

    @Test
    void reportsChainsWithDuplicateId() {
        assertThat(MergedChains.problems(List.of(chain("Dogecoin", 98), chain("Pepecoin", 63)), BIP320))
                .isEmpty();
        assertThat(MergedChains.problems(List.of(chain("Dogecoin", 98), chain("Dingocoin", 98)), BIP320))
                .extracting(ConfigProblem::toString)
                .containsExactly(
                        "merged.Dingocoin: has chain id 98, which merged.Dogecoin also uses. Remove one of them: merged mining allows"
                                + " one chain per id. List several daemons of one chain under its nodes");
        assertThat(MergedChains.problems(List.of(chain("Dogecoin", 98), chain("Dogecoin", 98)), BIP320))
                .extracting(ConfigProblem::problem)
                .containsExactly("is listed twice");
    }

    @Test
    void versionMaskMustExcludeAuxPowBit() {
        assertThat(MergedChains.problems(List.of(chain("Dogecoin", 98)), 0x1fffff00))
                .extracting(ConfigProblem::key)
                .containsExactly("versionMask");
        assertThat(MergedChains.problems(List.of(), 0x1fffff00)).isEmpty();
    }
}
