package io.otedama.p2p.link;

import io.otedama.p2p.wire.LinkMessage;
import java.util.random.RandomGenerator;

/**
 * What a protocol sees of the world: time, chance and other pools. Whoever provides it calls the protocol and runs its tasks on one
 * thread, so that a protocol needs no locks, and can be lived through in virtual time.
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
