package io.otedama.outcome;

import io.otedama.chain.Hash256;

/**
 * The last block of somebody's chain.
 *
 * @param height that block's own height; negative if it is unknown
 */
record ChainTip(Hash256 block, int height) {}
