/**
 * The state of each worker. {@code FleetWatch} finds offline and underperforming workers, by the rule in {@code
 * WorkerTrack}. Not exported.
 */
@NullMarked
package io.otedama.watch.fleet;

import org.jspecify.annotations.NullMarked;
