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

    /** What speaks against its branch, else against its version; empty when nothing does. */
    String doubt() {
        return branch.isEmpty() && age != null ? age.problem() : branch;
    }

    /** The node could not be asked or is of no use. */
    static Probe failed(@Nullable ChainState seen, String why) {
        return new Probe(seen, why, 0, 0, false, 0, "", null);
    }

    /** The node is of use and stands there. */
    Probe seen(ChainState now, long nowNs, DaemonAge.@Nullable Doubt doubt) {
        long goodNs = isUsable() ? goodSinceNs : nowNs;
        long tipNs = isUsable() && state != null && state.tip().equals(now.tip()) ? tipSinceNs : nowNs;
        return new Probe(now, "", goodNs, tipNs, behind, behindSinceNs, branch, doubt);
    }

    /** Compared with the usable node that has the most work, null when there is none. */
    Probe comparedWith(@Nullable ChainState best, long nowNs) {
        boolean isBehind = isUsable() && state != null && best != null && state.isBehind(best);
        long sinceNs = behind && isBehind ? behindSinceNs : nowNs;
        return new Probe(state, trouble, goodSinceNs, tipSinceNs, isBehind, sinceNs, branch, age);
    }

    Probe onBranch(String problem) {
        return new Probe(state, trouble, goodSinceNs, tipSinceNs, behind, behindSinceNs, problem, age);
    }

    /** True when the node will not catch up: it stood still for so long while another went on, or is on a branch of its own. */
    boolean isStuck(long nowNs, long stuckAfterNs) {
        return behind
                && (!branch.isEmpty() || (nowNs - behindSinceNs > stuckAfterNs && nowNs - tipSinceNs > stuckAfterNs));
    }
}
