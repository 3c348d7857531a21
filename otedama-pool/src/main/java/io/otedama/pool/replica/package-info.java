/**
 * The keys and commands of a high-availability cluster, in which several hosts replicate one pool.
 *
 * <pre>
 *   replica found --&gt; cluster key --command for the next node--&gt; replica join
 *   run: cluster key --&gt; certificate authority --&gt; this node's certificate, reissued at each start
 * </pre>
 */
@NullMarked
package io.otedama.pool.replica;

import org.jspecify.annotations.NullMarked;
