package io.otedama.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.MergedCoin;
import io.otedama.chain.Network;
import io.otedama.testkit.FakeMergedNode;
import io.otedama.testkit.FakeNode;
import java.util.List;
import org.junit.jupiter.api.Test;

class MergedCoinsTest {
    /** Namecoin rejects a parent header that has the AuxPoW version bit set, which Stratum V2 miners could otherwise roll. */
    @Test
    void minersCannotRollVersionBitsThatAMergedChainForbids() {
        MergedCoin dogecoin = coin("dogecoin", 98);
        assertThat(MergedCoins.rollableVersionBits(Network.BITCOIN, List.of(dogecoin)))
                .isEqualTo(0x1fffffe0);
        assertThat(MergedCoins.rollableVersionBits(Network.BITCOIN, List.of(dogecoin, coin("namecoin", 1))))
                .isEqualTo(0x1ffffee0);
        assertThat(MergedCoins.rollableVersionBits(Network.named("digibyte").orElseThrow(), List.of()))
                .isEqualTo(0x1fffe000);
    }

    private static MergedCoin coin(String name, int chainId) {
        return MergedCoin.of(
                Network.named(name).orElseThrow(), new FakeMergedNode(chainId, FakeNode.HARD_BITS), "unread");
    }
}
