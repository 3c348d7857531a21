package io.otedama.block;

import io.otedama.chain.Hash256;
import io.otedama.internal.RecentMap;
import io.otedama.job.Solution;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Of all blocks on one previous block the chain takes one. Where miners are far stronger than the chain, hundreds are solved
 * before it has moved on; sent one after the other they would keep the nodes from the next block.
 *
 * <pre>
 *   first solution on a previous block        goes to the nodes
 *     a node has it                           the others have come too late and are dropped
 *     a node refuses it, or none can be asked the newest of the others goes
 *   the node gives work on it again (a reorg)  it is as new
 * </pre>
 *
 * Any thread.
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

    /** What was solved on one previous block. */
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
