/**
 * Connections to other pools: TLS 1.3 in which both sides prove their key, one link for each member.
 *
 * <pre>
 *   Links   listens, dials again and again, keeps one Link for each member  -&gt;  LinkListener
 *     TlsIdentity    the pool's key as a certificate
 *     LinkPipeline   TLS and frames of a connection
 *     SharedFlush    what is sent together goes out together
 *     LinkHandler    greeting, signs of life
 *     StrangerLinks  questions for addresses, which anybody may ask: short links with a StrangerHandler each
 * </pre>
 */
@NullMarked
package io.otedama.p2p.link;

import org.jspecify.annotations.NullMarked;
