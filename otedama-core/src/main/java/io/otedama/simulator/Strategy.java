package io.otedama.simulator;

/**
 * When a pool hopper mines in the simulated pool. At other times it mines elsewhere, and earns there what a steady miner
 * earns here. Each strategy is tried at several thresholds.
 */
public enum Strategy {
    /** Until the work since the pool's last block reaches the threshold, a multiple of the expected work per block. */
    EARLY_IN_ROUND,
    /** Once the work since the pool's last block has reached the threshold. */
    LATE_IN_ROUND,
    /** From a retarget until the threshold, a fraction of the retarget interval. Tried only if the difficulty changes. */
    AFTER_RETARGET,
    /** From the threshold, a fraction of the retarget interval, until the next retarget. */
    BEFORE_RETARGET,
    /** While a block's transaction fees exceed the threshold, in base units. Tried only if the fees change. */
    HIGH_FEES,
    /** While a block's transaction fees do not exceed the threshold. */
    LOW_FEES
}
