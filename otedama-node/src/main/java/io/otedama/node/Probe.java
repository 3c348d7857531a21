package io.otedama.node;

import io.otedama.node.rpc.ChainState;
import org.jspecify.annotations.Nullable;

/**
 * What the watch last saw of a node. Times are {@code PoolClock.nanoTime()}.
 *
 * @param state where the node stands, null when it could not be asked
 * @param trouble why the node is of no use, empty when it is
 * @param goodSinceNs since when there is no trouble
 * @param tipSinceNs since when the node has its tip
 * @param behind true when the chain of another node has more work
 * @param behindSinceNs since when that is so
 * @param branch why its chain may not be the one that everybody builds on, empty when nothing speaks for that
 * @param age why its version is not safe, null when nothing is known against it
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
    static final Probe NONE = failed(null, "it was not asked yet");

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
