package io.otedama.watch.outcome;

import io.otedama.chain.Hash256;

/**
 * The tip of a chain as one source reports it.
 *
 * @param height the height of the tip block; negative if it is unknown
 */
record ChainTip(Hash256 block, int height) {}
