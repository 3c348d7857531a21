package io.otedama.merged;

import io.otedama.annotation.Internal;
import io.otedama.spi.MergedNode;

/**
 * A chain to merge-mine, with its daemon and reward address. Immutable.
 *
 * @param name its display name, such as {@code Dogecoin}; unique within a pool
 * @param node its daemon; the pool closes it
 * @param address the address on that chain that receives its block rewards
 * @param chainId the AuxPoW chain id that the daemon must report; unique within a pool
 */
@Internal
public record MergedChain(String name, MergedNode node, String address, int chainId) {}
