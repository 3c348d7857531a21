package io.otedama.block;

import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.job.Solution;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that only one block per parent is being submitted at a time. Where the pool's hashrate far exceeds the
 * network difficulty, hundreds of siblings can be solved before the tip moves, and submitting all would keep the nodes
 * from the next block. Thread-safe.
 *
 * <p>The first solution on a parent is submitted, and later ones (its siblings) are held back. If a node accepts it,
 * the siblings are dropped. If a node rejects it or no node is reachable, the newest sibling is submitted instead. If a
 * reorg makes that parent the tip again, the process starts over.
 */
final class CompetingBlocks {
    /**
     * The maximum number of siblings held back while the first solution is being submitted; the oldest are dropped
     * first.
     */
    static final int MAX_HELD = 8;

    /** The number of parent blocks remembered. A solution on an older parent is submitted as if it were the first. */
    static final int MAX_PARENTS = 16;

    private final Map<Hash256, Family> families = RecentMap.byAge(MAX_PARENTS);

    /**
     * Returns whether to submit this solution now. Otherwise it is held back, and {@link #next} may return it later.
     */
    synchronized boolean mayGo(BlockMeters.Timing timing) {
        Solution solution = timing.solution();
        Family family = families.get(solution.job().previousBlock());
        if (family == null) {
            families.put(solution.job().previousBlock(), new Family(solution.blockHash()));
            return true;
        }
        family.hold(timing);
        return false;
    }

    /** Records that a node has accepted this block, in its best chain or on a side branch. */
    synchronized void taken(Solution solution) {
        Family family = families.get(solution.job().previousBlock());
        if (family != null) {
            family.taken = true;
            family.held.clear();
        }
    }

    /**
     * Returns the sibling to submit in place of a block that was rejected or got no response, or null. Each failed
     * block is replaced at most once.
     */
    synchronized BlockMeters.@Nullable Timing next(Solution failed) {
        Hash256 parent = failed.job().previousBlock();
        Family family = families.get(parent);
        if (family == null || family.taken || !family.sent.equals(failed.blockHash())) {
            return null;
        }
        BlockMeters.Timing next = family.held.pollLast();
        if (next == null) {
            families.remove(parent);
        } else {
            family.sent = next.solution().blockHash();
        }
        return next;
    }

    /**
     * Records that a node serves templates on this parent. If a child of it was accepted earlier, the chain has been
     * reorganised.
     */
    synchronized void onTip(Hash256 parent) {
        Family family = families.get(parent);
        if (family != null && family.taken) {
            families.remove(parent);
        }
    }

    /** The solutions that share one parent block. */
    private static final class Family {
        private final Deque<BlockMeters.Timing> held = new ArrayDeque<>();
        private Hash256 sent;
        private boolean taken;

        private Family(Hash256 first) {
            sent = first;
        }

        private void hold(BlockMeters.Timing timing) {
            if (taken) {
                return;
            }
            if (held.size() == MAX_HELD) {
                held.pollFirst();
            }
            held.addLast(timing);
        }
    }
}
