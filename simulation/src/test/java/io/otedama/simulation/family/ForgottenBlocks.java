package io.otedama.simulation.family;

import io.otedama.chain.Hash256;
import io.otedama.ledger.BlockBook;
import io.otedama.simulation.world.Feature;
import io.otedama.simulation.world.World;
import io.otedama.spi.BlockRecord;
import java.util.List;

/**
 * Checks that the pool notices the loss of a mature block, although its node has forgotten that block. The oracle cannot
 * tell: it allows for such a block having been paid before it was lost.
 */
final class ForgottenBlocks implements Feature {
    private static final int LONGEST_UNNOTICED_STEPS = World.STEPS_PER_HOUR;

    private final FamilyCoin coin;
    private int unnoticedSteps;

    ForgottenBlocks(FamilyCoin coin) {
        this.coin = coin;
    }

    @Override
    public void install(World world) {
        world.on(World.Hook.AFTER_MINING, () -> {
            List<Hash256> lost = world.host().pool().snapshot().blocks().stream()
                    .filter(block -> block.status() == BlockRecord.Status.MATURE)
                    .map(BlockBook.Entry::hash)
                    .filter(block -> coin.chain().confirmations(block) == 0)
                    .toList();
            unnoticedSteps = lost.isEmpty() || !world.isReachable(coin) ? 0 : unnoticedSteps + 1;
            if (unnoticedSteps > LONGEST_UNNOTICED_STEPS) {
                throw new AssertionError(
                        "the pool still counts " + lost + " as mature, an hour after a reorganisation");
            }
        });
    }
}
