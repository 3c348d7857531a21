/**
 * The state of each worker. {@code FleetWatch} finds offline and underperforming workers, by the rule in {@code
 * WorkerTrack}. {@code WorkerUptime} turns its journaled marks and the shares into lost time. Not exported.
 */
@NullMarked
package io.otedama.watch.fleet;

import org.jspecify.annotations.NullMarked;
