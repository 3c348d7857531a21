package io.otedama.watch.outcome;

/**
 * The shares that one run of a regional server has acknowledged, and how many of them the main pool's ledger has.
 *
 * @param acceptedWork the expected hashes of the acknowledged shares
 * @param bookedShares negative if the operator has accepted the loss of some
 */
public record RegionTally(String server, long run, long acceptedShares, double acceptedWork, long bookedShares) {}
