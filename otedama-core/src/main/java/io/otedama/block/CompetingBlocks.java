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

    private final Map<Hash256, Siblings> byParent = RecentMap.byAge(MAX_PARENTS);

    /**
     * Returns whether to submit this solution now. Otherwise it is held back, and {@link #next} may return it later.
     */
    synchronized boolean admit(BlockMeters.Timing timing) {
        Solution solution = timing.solution();
        Siblings siblings = byParent.get(solution.job().previousBlock());
        if (siblings == null) {
            byParent.put(solution.job().previousBlock(), new Siblings(solution.blockHash()));
            return true;
        }
        siblings.hold(timing);
        return false;
    }

    /** Records that a node has accepted this block, in its best chain or on a side branch. */
    synchronized void onAccepted(Solution solution) {
        Siblings siblings = byParent.get(solution.job().previousBlock());
        if (siblings != null) {
            siblings.accepted = true;
            siblings.held.clear();
        }
    }

    /**
     * Returns the sibling to submit in place of a block that was rejected or got no response, or null. Each failed
     * block is replaced at most once.
     */
    synchronized BlockMeters.@Nullable Timing next(Solution failed) {
        Hash256 parent = failed.job().previousBlock();
        Siblings siblings = byParent.get(parent);
        if (siblings == null || siblings.accepted || !siblings.submitted.equals(failed.blockHash())) {
            return null;
        }
        BlockMeters.Timing next = siblings.held.pollLast();
        if (next == null) {
            byParent.remove(parent);
        } else {
            siblings.submitted = next.solution().blockHash();
        }
        return next;
    }

    /**
     * Records that a node serves templates on this parent. If a child of it was accepted earlier, the chain has been
     * reorganised.
     */
    synchronized void onTip(Hash256 parent) {
        Siblings siblings = byParent.get(parent);
        if (siblings != null && siblings.accepted) {
            byParent.remove(parent);
        }
    }

    /** The solutions that share one parent block. */
    private static final class Siblings {
        private final Deque<BlockMeters.Timing> held = new ArrayDeque<>();
        private Hash256 submitted;
        private boolean accepted;

        private Siblings(Hash256 first) {
            submitted = first;
        }

        private void hold(BlockMeters.Timing timing) {
            if (accepted) {
                return;
            }
            if (held.size() == MAX_HELD) {
                held.pollFirst();
            }
            held.addLast(timing);
        }
    }
}
