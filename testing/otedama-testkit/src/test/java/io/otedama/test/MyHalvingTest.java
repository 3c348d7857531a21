package io.otedama.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.otedama.chain.Difficulty;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class MyHalvingTest {
    @RegisterExtension
    final PoolExtension pools =
            new PoolExtension(chain -> MainnetNumbers.configure(chain).startHeight(MainnetNumbers.HALVING_HEIGHT - 2));

    @Test
    void paysHalfAsMuchPerShareAfterTheHalving(TestPool pool) {
        String alice = pool.address("alice");
        pool.payout("pps:fee=0,reserve=1000000000");
        pool.builder().fixedDifficulty(Difficulty.of("1e12"));
        TestMiner miner = pool.miner(alice, "x");

        miner.mineShares(3); // 3 × 1e12 / 1.5e14 of 3.125 coins
        pool.mineBlock();
        miner.mineShares(3); // the same part of 1.5625 coins
        pool.mineBlock();
        pool.matureBlocks();

        assertThat(pool.balance(alice).payable()).isCloseTo(6_250_000 + 3_125_000, withinPercentage(0.001));
    }
}
