/**
 * A pool assembled from its settings, and its run until something stops it.
 *
 * <pre>
 *   PoolSettings --PoolAssembly--&gt; Pool + StratumServer + GatewayRun + federation --PoolRun--&gt; exit code
 *   with replica:  PoolMember --each time it leads--&gt; PoolAssembly; FollowerPage meanwhile
 * </pre>
 */
@NullMarked
package io.otedama.pool.run;

import org.jspecify.annotations.NullMarked;
