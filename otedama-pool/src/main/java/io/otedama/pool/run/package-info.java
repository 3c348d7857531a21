/**
 * Assembles a pool from its settings and runs it until it is stopped.
 *
 * <pre>
 *   PoolSettings --PoolAssembly--&gt; Pool + StratumServer + GatewayRun + federation --PoolRun--&gt; exit code
 *   with replica:  ClusterNode --each time it leads--&gt; PoolAssembly; FollowerPage meanwhile
 * </pre>
 */
@NullMarked
package io.otedama.pool.run;

import org.jspecify.annotations.NullMarked;
