package io.otedama.watch.trial;

/**
 * What a rejection may be specific to: one kind of block, or one miner's coinbase or firmware.
 *
 * @param account who sent the share; empty for a job that was tried without one
 */
record TrialSubject(TrialKind kind, String account) {}
