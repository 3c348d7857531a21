/**
 * Simulates many pools in one thread and in virtual time. The real protocol classes run here just as they do over
 * real links.
 *
 * <pre>
 *   Simulation       clock, events, latency, loss, partition; the same seed gives the same run
 *     SimulatedPool  the ProtocolContext and the key of one pool; it can stop, restart and change its address
 * </pre>
 */
@NullMarked
package io.otedama.p2p.sim;

import org.jspecify.annotations.NullMarked;
