package io.otedama.block;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.ChainFamily;
import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds blocks that no node accepted but not all rejected. If a node later serves a template on the same parent,
 * the block can still win and is resubmitted. Thread-safe.
 */
final class UndecidedBlocks {
    /** Blocks that are kept, with all their bytes; the oldest leave. */
    private static final int MAX_KEPT = 16;

    private final Set<Kept> blocks = RecentMap.set(MAX_KEPT);

    private @Nullable ChainFamily family;

    private record Kept(Hash256 parent, Runnable sending) {}

    /**
     * @param sending gives it to the nodes again
     */
    synchronized void keep(byte[] rawBlock, Runnable sending) {
        parentOf(rawBlock).ifPresent(parent -> blocks.add(new Kept(parent, sending)));
    }

    /** Returns empty for a block that was damaged on disk. */
    private Optional<Hash256> parentOf(byte[] rawBlock) {
        if (family != null) {
            return family.parentOf(rawBlock);
        }
        return rawBlock.length < BlockHeader.BYTES
                ? Optional.empty()
                : Optional.of(BlockHeader.parse(rawBlock, 0).previousBlock());
    }

    synchronized void useFormatOf(@Nullable ChainFamily chainFamily) {
        family = chainFamily;
    }

    /** How to send those that follow this block; they are forgotten here. */
    synchronized List<Runnable> take(Hash256 parent) {
        List<Kept> found =
                blocks.stream().filter(block -> block.parent().equals(parent)).toList();
        found.forEach(blocks::remove);
        return found.stream().map(Kept::sending).toList();
    }
}
