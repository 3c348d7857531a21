/**
 * Watches whether a pool has fresh work, and closes the miners' ports while it has none, so that they go to their next pool. Rank 8.
 * Not exported.
 *
 * <pre>
 *   start      NodeWait         how long the node may take
 *   templates  WorkWatch        is work fresh, is the clock right -&gt; health, PortWatch: closes and opens the miners' ports
 *   workers    AttackWatch      gives the counts of WatchedWorkers to the detectors, and raises their alarms
 * </pre>
 */
@NullMarked
package io.otedama.watch;

import org.jspecify.annotations.NullMarked;
