/**
 * A client's connection in Stratum V2, for miners and for those who want templates. Sees {@code stratum.client}, {@code v2.frame},
 * {@code v2.message} and {@code v2.noise}.
 *
 * <pre>
 *   ClientLink (opening, time-outs, the end)
 *       ^
 *   MessageLink   in    socket -&gt; Handshake, once -&gt; FrameDecoder -&gt; MessageReader -&gt; onMessage
 *                 out   send -&gt; sealed -&gt; socket
 * </pre>
 */
@NullMarked
package io.otedama.stratum.client.link;

import org.jspecify.annotations.NullMarked;
