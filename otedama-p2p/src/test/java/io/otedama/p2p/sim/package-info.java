/**
 * Simulates many pools in one thread and in virtual time. The real protocol classes run here just as they do over
 * real links.
 *
 * <pre>
 *   Simulation       clock, events, latency, loss, partition; the same seed gives the same course
 *     SimulatedPool  the ProtocolContext and the key of one pool; it stops, comes back, moves
 * </pre>
 */
@NullMarked
package io.otedama.p2p.sim;

import org.jspecify.annotations.NullMarked;
