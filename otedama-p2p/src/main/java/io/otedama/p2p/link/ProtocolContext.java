package io.otedama.p2p.link;

import io.otedama.p2p.wire.LinkMessage;
import java.util.random.RandomGenerator;

/**
 * The environment of the DHT and gossip protocols: clock, randomness, timers and messaging. The provider calls the
 * protocol and runs its tasks on one thread, so a protocol needs no locks and can be simulated in virtual time.
 */
public interface ProtocolContext {
    /** Goes forward only; of no calendar. */
    long nowMs();

    RandomGenerator random();

    /** Runs a task once, later, on the protocol's thread. */
    void after(long delayMs, Runnable task);

    /** Never waits. What cannot be delivered is lost without a word. */
    void send(Contact to, LinkMessage message);
}
