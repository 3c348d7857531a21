package io.otedama.simulator;

import static io.otedama.simulator.NetworkSchedule.DAY_MILLIS;

import io.otedama.payout.PayoutTerms;
import io.otedama.payout.WindowLength;
import java.util.List;

/**
 * The validated input that all runs of a simulation share.
 *
 * @param hashrate the mean of all miners together, in hashes per second
 * @param orphanRate the fraction of the pool's blocks that are orphaned
 * @param maxStepMillis the longest step, at most a day
 * @param established whether anonymous work fills the scheme's window before the first day
 * @param shareRate the shares per second of the real pool, which only the size of its journal depends on
 * @param journalBytes the memory that the journal of one run may take
 */
record Scenario(
        NetworkSchedule network,
        List<SimulatedMiner> miners,
        double hashrate,
        double orphanRate,
        long maxStepMillis,
        boolean established,
        int shareRate,
        long journalBytes) {
    /** The most work in one step is that of a block divided by this. */
    static final int STEPS_PER_BLOCK = 500;

    static final double MILLIS_PER_SECOND = 1_000;

    private static final int MIN_STEPS_PER_WINDOW = 20;

    /** Returns the pool's mean time between blocks at its mean hashrate. */
    double blockMillis(double blockWork) {
        return blockWork / hashrate * MILLIS_PER_SECOND;
    }

    double firstBlockMillis() {
        return blockMillis(network.at(0).blockWork());
    }

    /** Returns the length of a step for a pool with this mean time between blocks. */
    long stepMillis(double blockMillis) {
        return Math.min(maxStepMillis, longestStepMillis(blockMillis));
    }

    /** Like {@link #stepMillis}, but limited only by the work in the step. */
    static long longestStepMillis(double blockMillis) {
        return Math.max(1, (long) (blockMillis / STEPS_PER_BLOCK));
    }

    /** Returns a warning if a scheme's window in time holds too few steps for its results to mean much. */
    List<String> stepNotes(String payout, PayoutTerms terms) {
        WindowLength window = terms.windowLength();
        long neededMillis = window == null ? 0 : window.millis() / MIN_STEPS_PER_WINDOW;
        return neededMillis > 0 && stepMillis(firstBlockMillis()) > neededMillis
                ? List.of("Under " + payout + ", the window holds fewer than " + MIN_STEPS_PER_WINDOW
                        + " steps, which distorts the results. Use a step of at most "
                        + Math.max(1, neededMillis / (long) MILLIS_PER_SECOND) + "s.")
                : List.of();
    }

    double days() {
        return (double) network.endMillis() / DAY_MILLIS;
    }
}
