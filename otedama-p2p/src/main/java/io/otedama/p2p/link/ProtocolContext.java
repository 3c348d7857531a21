package io.otedama.p2p.link;

import io.otedama.p2p.wire.LinkMessage;
import java.util.random.RandomGenerator;

/**
 * The environment of the DHT and gossip protocols: clock, randomness, timers and messaging. The provider calls the
 * protocol and runs its tasks on one thread, so a protocol needs no locks and can be simulated in virtual time.
 */
public interface ProtocolContext {
    /** Returns monotonic time in milliseconds, unrelated to the wall clock. */
    long nowMs();

    RandomGenerator random();

    /** Runs a task once on the protocol's thread, after a delay. */
    void scheduleAfter(long delayMs, Runnable task);

    /** Sends a message without blocking. An undeliverable message is silently dropped. */
    void send(Contact to, LinkMessage message);
}
