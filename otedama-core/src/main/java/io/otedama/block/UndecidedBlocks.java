package io.otedama.block;

import io.otedama.chain.Hash256;
import io.otedama.chain.Network;
import io.otedama.internal.RecentMap;
import io.otedama.traits.FamilyTraits;
import java.util.List;
import java.util.Set;

/**
 * Holds blocks that no node accepted but not all rejected. If a node later serves a template on the same parent,
 * the block can still win and is resubmitted. Thread-safe.
 */
final class UndecidedBlocks {
    /** The maximum number of blocks held, each with all its bytes; the oldest are evicted first. */
    private static final int MAX_HELD = 16;

    private final Set<HeldBlock> blocks = RecentMap.set(MAX_HELD);

    private FamilyTraits family = FamilyTraits.of(Network.BITCOIN);

    private record HeldBlock(Hash256 parent, Runnable resubmit) {}

    /** @param resubmit resubmits the block to the nodes */
    synchronized void hold(byte[] rawBlock, Runnable resubmit) {
        // A block that was damaged on disk has no parent, and is dropped.
        family.parentOf(rawBlock).ifPresent(parent -> blocks.add(new HeldBlock(parent, resubmit)));
    }

    synchronized void useFormatOf(Network chain) {
        family = FamilyTraits.of(chain);
    }

    /** Removes the blocks built on this parent and returns the tasks that resubmit them. */
    synchronized List<Runnable> take(Hash256 parent) {
        List<HeldBlock> found =
                blocks.stream().filter(block -> block.parent().equals(parent)).toList();
        found.forEach(blocks::remove);
        return found.stream().map(HeldBlock::resubmit).toList();
    }
}
