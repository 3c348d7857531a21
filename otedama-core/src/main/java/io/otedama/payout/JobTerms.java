package io.otedama.payout;

import io.otedama.chain.Work;

/**
 * The network's current difficulty and block subsidy, as passed to a payout scheme.
 *
 * @param bits compact network target
 * @param networkWork expected hashes of a block
 * @param subsidy the block subsidy, excluding transaction fees, in base units
 */
public record JobTerms(int bits, Work networkWork, long subsidy) {}
