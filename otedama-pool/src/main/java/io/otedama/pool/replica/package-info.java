/**
 * The machines that run one pool together: what they have in common, and the commands that make it.
 *
 * <pre>
 *   replica found --&gt; group key --line for the next machine--&gt; replica join
 *   run: group key --&gt; authority of the group --&gt; certificate of this member      made anew at each start
 * </pre>
 */
@NullMarked
package io.otedama.pool.replica;

import org.jspecify.annotations.NullMarked;
