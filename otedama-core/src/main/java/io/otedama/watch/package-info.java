/**
 * Background monitors of a running pool: work freshness, clock skew and attack detection. While there is no fresh work,
 * the mining ports are closed so that miners fail over. Not exported.
 *
 * <p>The monitors are:
 *
 * <ul>
 *   <li>{@code NodeWait} waits for the node at startup, with a timeout.
 *   <li>{@code WorkWatch} checks block templates for freshness and clock skew. The health checks and {@code PortWatch}
 *       use its results.
 *   <li>{@code PortWatch} closes and reopens the mining ports.
 *   <li>{@code AttackWatch} feeds samples of the {@code WatchedWorkers} to the detectors and raises their alarms.
 *   <li>{@code FleetWatch} finds offline and underperforming workers, by the rule in {@code WorkerTrack}.
 * </ul>
 */
@NullMarked
package io.otedama.watch;

import org.jspecify.annotations.NullMarked;
