/**
 * The client side of a Stratum V2 connection, shared by the mining client and the Template Provider client. Depends on
 * {@code stratum.client}, {@code v2.frame}, {@code v2.message} and {@code v2.noise}.
 *
 * <pre>
 *   ClientLink (connecting, time-outs, closing)
 *       ^
 *   MessageLink   in    socket -&gt; Handshake, once -&gt; FrameDecoder -&gt; MessageReader -&gt; onMessage
 *                 out   send -&gt; encryption -&gt; socket
 * </pre>
 */
@NullMarked
package io.otedama.stratum.client.link;

import org.jspecify.annotations.NullMarked;
