/**
 * Brings news to every pool though each is linked with a few only.
 *
 * <pre>
 *   Gossip      pushes what was accepted here, announces it, asks for what others announce
 *     RecentMessages  the latest contents, to give them to those that ask
 * </pre>
 */
@NullMarked
package io.otedama.p2p.gossip;

import org.jspecify.annotations.NullMarked;
