package io.otedama.node;

import io.otedama.node.rpc.ChainState;
import org.jspecify.annotations.Nullable;

/**
 * The result of the latest status check of a daemon. Times are {@code PoolClock.nanoTime()}.
 *
 * @param state the daemon's chain state, null if the call failed
 * @param problem why the daemon is unusable, empty if it is usable
 * @param goodSinceNs since when it has been usable
 * @param tipSinceNs since when it has had its current tip
 * @param behind whether another daemon's chain has more work
 * @param behindSinceNs since when it has been behind
 * @param branchProblem why it may be on the wrong side of a chain split, empty if there is no sign of that
 * @param versionProblem the problem with its version, null if none is known
 */
record Probe(
        @Nullable ChainState state,
        String problem,
        long goodSinceNs,
        long tipSinceNs,
        boolean behind,
        long behindSinceNs,
        String branchProblem,
        DaemonAge.@Nullable Doubt versionProblem) {
    static final Probe NONE = failed(null, "not checked yet");

    boolean isUsable() {
        return state != null && problem.isEmpty();
    }

    int height() {
        return state == null ? -1 : state.height();
    }

    /** See {@link io.otedama.spi.CoinNode#syncProgress}. */
    long syncProgress() {
        return state != null && state.initialDownload() ? 1L + state.height() + state.headers() : 0;
    }

    /**
     * Returns the most urgent problem of a usable daemon; empty if there is none. A stall comes first, because it also makes the
     * tip look too old.
     */
    String warning(String stall) {
        if (!stall.isEmpty()) {
            return stall;
        }
        return branchProblem.isEmpty() && versionProblem != null ? versionProblem.problem() : branchProblem;
    }

    /** Returns the result for a node that is unreachable or unusable. */
    static Probe failed(@Nullable ChainState state, String problem) {
        return new Probe(state, problem, 0, 0, false, 0, "", null);
    }

    /** Returns the next result for a usable node with the given chain state. */
    Probe withState(ChainState newState, long nowNs, DaemonAge.@Nullable Doubt newVersionProblem) {
        long goodNs = isUsable() ? goodSinceNs : nowNs;
        long tipNs = isUsable() && state != null && state.tip().equals(newState.tip()) ? tipSinceNs : nowNs;
        return new Probe(newState, "", goodNs, tipNs, behind, behindSinceNs, branchProblem, newVersionProblem);
    }

    /**
     * Returns a copy that records whether this node is behind {@code best}, the state of the usable node with the most
     * work (null if there is none).
     */
    Probe comparedWith(@Nullable ChainState best, long nowNs) {
        boolean isBehind = isUsable() && state != null && best != null && state.isBehind(best);
        long sinceNs = behind && isBehind ? behindSinceNs : nowNs;
        return new Probe(state, problem, goodSinceNs, tipSinceNs, isBehind, sinceNs, branchProblem, versionProblem);
    }

    Probe withBranchProblem(String problem) {
        return new Probe(state, this.problem, goodSinceNs, tipSinceNs, behind, behindSinceNs, problem, versionProblem);
    }

    /**
     * Returns whether the node is behind and will not catch up: its tip has not changed for the given time while
     * another node advanced, or it is on a different branch.
     */
    boolean isStuck(long nowNs, long stuckAfterNs) {
        return behind
                && (!branchProblem.isEmpty()
                        || (nowNs - behindSinceNs > stuckAfterNs && nowNs - tipSinceNs > stuckAfterNs));
    }
}
