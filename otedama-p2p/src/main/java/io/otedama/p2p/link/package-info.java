/**
 * Connections to peer pools: one link per peer, over TLS 1.3 with mutual key authentication.
 *
 * <pre>
 *   Links   listens, dials again and again, keeps one Link for each member  -&gt;  LinkListener
 *     TlsIdentity    the pool's key as a certificate
 *     LinkPipeline   TLS and frames of a connection
 *     SharedFlush    what is sent together goes out together
 *     LinkHandler    greeting, keep-alives
 *     StrangerLinks  questions for addresses, which anybody may ask: short links with a StrangerHandler each
 * </pre>
 */
@NullMarked
package io.otedama.p2p.link;

import org.jspecify.annotations.NullMarked;
