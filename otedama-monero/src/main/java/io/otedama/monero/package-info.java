/**
 * Monero as a coin family. {@link io.otedama.monero.MoneroFamily} is the entry point; the subpackages are internal.
 *
 * <pre>
 *   monerod &lt;-rpc-&gt; node: MoneroNode -&gt; MoneroPuzzle (chain: BlockBlob; randomx) -&gt; engine -&gt; protocol &lt;-&gt; xmrig
 * </pre>
 */
@NullMarked
package io.otedama.monero;

import org.jspecify.annotations.NullMarked;
