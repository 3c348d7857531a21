package io.otedama.simulation.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.otedama.chain.Network;
import io.otedama.node.regtest.RegtestChain;
import org.junit.jupiter.api.Test;

class RegtestCoinTest {
    @Test
    void walletCountsARewardFromTheConfirmationThatPoolAndOracleExpect() {
        try (RegtestCoin coin = new RegtestCoin(Network.BITCOIN_REGTEST, Schedule.small(9), RegtestChain.builder())) {
            coin.daemon().call("generatetoaddress", coin.walletMaturity() - 1, coin.newWalletAddress());
            assertThat(coin.walletBalance()).isZero();

            coin.mineForeignBlock();
            assertThat(coin.walletBalance()).isEqualTo(coin.subsidy());
        }
    }
}
