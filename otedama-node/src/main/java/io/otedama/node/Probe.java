package io.otedama.node;

import io.otedama.node.rpc.ChainState;
import org.jspecify.annotations.Nullable;

/**
 * The result of the latest status check of a daemon. Times are {@code PoolClock.nanoTime()}.
 *
 * @param state the daemon's chain state, null if the call failed
 * @param trouble why the daemon is unusable, empty if it is usable
 * @param goodSinceNs since when it has been usable
 * @param tipSinceNs since when it has had its current tip
 * @param behind whether another daemon's chain has more work
 * @param behindSinceNs since when it has been behind
 * @param branch why it may be on the wrong side of a chain split, empty if there is no sign of that
 * @param age the problem with its version, null if none is known
 */
@SuppressWarnings("removal")
record Probe(
        @Nullable ChainState state,
        String trouble,
        long goodSinceNs,
        long tipSinceNs,
        boolean behind,
        long behindSinceNs,
        String branch,
        DaemonAge.@Nullable Doubt age) {
    static final Probe NONE = failed(null, "not checked yet");

    boolean isUsable() {
        return state != null && trouble.isEmpty();
    }

    int height() {
        return state == null ? -1 : state.height();
    }

    /** Returns the branch problem if there is one, otherwise the version problem; empty if there is neither. */
    String doubt() {
        return branch.isEmpty() && age != null ? age.problem() : branch;
    }

    /** Returns the result for a node that is unreachable or unusable. */
    static Probe failed(@Nullable ChainState seen, String why) {
        return new Probe(seen, why, 0, 0, false, 0, "", null);
    }

    /** Returns the next result for a usable node with the given chain state. */
    Probe seen(ChainState now, long nowNs, DaemonAge.@Nullable Doubt doubt) {
        long goodNs = isUsable() ? goodSinceNs : nowNs;
        long tipNs = isUsable() && state != null && state.tip().equals(now.tip()) ? tipSinceNs : nowNs;
        return new Probe(now, "", goodNs, tipNs, behind, behindSinceNs, branch, doubt);
    }

    /**
     * Returns a copy that records whether this node is behind {@code best}, the state of the usable node with the most
     * work (null if there is none).
     */
    Probe comparedWith(@Nullable ChainState best, long nowNs) {
        boolean isBehind = isUsable() && state != null && best != null && state.isBehind(best);
        long sinceNs = behind && isBehind ? behindSinceNs : nowNs;
        return new Probe(state, trouble, goodSinceNs, tipSinceNs, isBehind, sinceNs, branch, age);
    }

    Probe onBranch(String problem) {
        return new Probe(state, trouble, goodSinceNs, tipSinceNs, behind, behindSinceNs, problem, age);
    }

    /**
     * Returns whether the node is behind and will not catch up: its tip has not changed for the given time while
     * another node advanced, or it is on a different branch.
     */
    boolean isStuck(long nowNs, long stuckAfterNs) {
        return behind
                && (!branch.isEmpty() || (nowNs - behindSinceNs > stuckAfterNs && nowNs - tipSinceNs > stuckAfterNs));
    }
}
