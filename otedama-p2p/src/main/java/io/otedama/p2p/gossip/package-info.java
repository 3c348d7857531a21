/**
 * Gossip: delivers signed records and blocks to every pool, although each is connected to only a few.
 *
 * <p>{@code Gossip} pushes and announces the items accepted here, keeps them for peers that request them, and requests
 * the items that others announce.
 */
@NullMarked
package io.otedama.p2p.gossip;

import org.jspecify.annotations.NullMarked;
