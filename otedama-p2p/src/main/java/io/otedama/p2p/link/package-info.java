/**
 * Connections to peer pools: one link per peer, over TLS 1.3 with mutual key authentication.
 *
 * <pre>
 *   Links            listens, reconnects, keeps one Link per peer  -&gt;  LinkListener
 *     TlsIdentity    the pool's key as a certificate
 *     LinkPipeline   TLS and frames of a connection
 *     SharedFlush    one flush per event loop turn
 *     LinkHandler    greeting, keep-alives
 *     DhtLinks       DHT requests from any pool: short-lived links, each with a DhtLinkHandler
 * </pre>
 */
@NullMarked
package io.otedama.p2p.link;

import org.jspecify.annotations.NullMarked;
