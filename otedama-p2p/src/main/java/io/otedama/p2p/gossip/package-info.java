/**
 * Brings news to every pool though each is linked with a few only.
 *
 * <p>{@code Gossip} pushes what was accepted here, announces it, keeps it for those that ask, and asks for what others announce.
 */
@NullMarked
package io.otedama.p2p.gossip;

import org.jspecify.annotations.NullMarked;
