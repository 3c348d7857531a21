/**
 * All monitoring of a running pool. Not exported.
 *
 * <pre>
 *   outcome   is work credited, current, payable, paid and backed by coins?
 *   trial     would the nodes accept a block?
 *   fleet     which workers are offline or underperforming?
 *   status    the results as metrics
 * </pre>
 *
 * <p>This package itself watches work freshness, clock skew and attacks. While there is no fresh work, the mining ports
 * are closed so that miners fail over.
 *
 * <ul>
 *   <li>{@code NodeWait} waits for the node at startup, with a timeout.
 *   <li>{@code WorkWatch} checks block templates for freshness and clock skew. The health checks and {@code PortWatch}
 *       use its results.
 *   <li>{@code PortWatch} closes and reopens the mining ports.
 *   <li>{@code AttackWatch} feeds samples of the {@code WatchedWorkers} to the detectors and raises their alarms.
 * </ul>
 */
@NullMarked
package io.otedama.watch;

import org.jspecify.annotations.NullMarked;
