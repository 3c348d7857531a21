package io.otedama.simulation.oracle;

/**
 * What a block on one job takes and earns.
 *
 * @param blockWork the expected work per block at the job's height
 * @param fees what the coinbase pays beyond the subsidy
 */
public record JobValue(long blockWork, long subsidy, long fees) {}
