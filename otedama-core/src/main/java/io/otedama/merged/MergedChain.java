package io.otedama.merged;

import io.otedama.annotation.Internal;
import io.otedama.spi.MergedNode;

/**
 * A chain to be mined along with the pool's own. Immutable.
 *
 * @param name for people, such as {@code Dogecoin}; no two chains of a pool share one
 * @param node its daemon; the pool closes it
 * @param address of that chain, which its blocks pay
 * @param chainId that the daemon has to name: no two chains of a pool share one
 */
@Internal
public record MergedChain(String name, MergedNode node, String address, int chainId) {}
