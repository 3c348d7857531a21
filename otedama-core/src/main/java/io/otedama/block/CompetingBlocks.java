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
    /** Solutions that wait for what becomes of the first; the oldest leave. */
    static final int MAX_HELD = 8;

    /** Previous blocks that are remembered; of older ones a solution goes out as if it were the first. */
    static final int MAX_PARENTS = 16;

    private final Map<Hash256, Family> families = RecentMap.byAge(MAX_PARENTS);

    /** Whether it is to be sent now. If not, it may be given back by {@link #next}. */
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

    /** A node has this block, in its chain or beside it. */
    synchronized void taken(Solution solution) {
        Family family = families.get(solution.job().previousBlock());
        if (family != null) {
            family.taken = true;
            family.held.clear();
        }
    }

    /** A node has refused this block, or none will answer: who goes in its place, once for each block. */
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

    /** A node gives work on this block: if one on it was taken before, the chain has gone back. */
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
