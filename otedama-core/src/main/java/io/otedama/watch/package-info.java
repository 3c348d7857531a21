/**
 * Background monitors of a running pool: work freshness, clock skew and attack detection. While there is no fresh work,
 * the mining ports are closed so that miners fail over. Not exported.
 *
 * <pre>
 * startup     NodeWait      waits for the node, with a timeout
 * templates   WorkWatch     checks work freshness and clock skew -&gt; health, PortWatch
 * ports       PortWatch     closes and reopens the mining ports
 * workers     AttackWatch   feeds WatchedWorkers to the detectors and raises their alarms
 * </pre>
 */
@NullMarked
package io.otedama.watch;

import org.jspecify.annotations.NullMarked;
