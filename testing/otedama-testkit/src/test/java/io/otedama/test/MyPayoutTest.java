package io.otedama.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.otedama.event.PoolEvent;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(PoolExtension.class)
class MyPayoutTest {
    @Test
    void splitsABlockByShares(TestPool pool) {
        String alice = pool.address("alice");
        String bob = pool.address("bob");
        pool.payout("prop:fee=0");

        pool.miner(alice, "x").mineShares(3);
        pool.mineBlock(pool.miner(bob, "x"));
        long reward = pool.await(PoolEvent.BlockFound.class, block -> true).coinbaseValue();
        long owed = pool.balance(alice).immature();
        assertThat(owed).isCloseTo(reward * 3 / 4, within(1L));

        pool.matureBlocks();
        assertThat(pool.pay()).containsOnlyKeys(alice, bob).containsEntry(alice, owed);
        assertThat(pool.balance(alice).paid()).isEqualTo(owed);
    }
}
