package io.otedama.bench.attack;

import io.netty.buffer.ByteBuf;

/**
 * The behavior of one attacking connection, which receives its {@link AttackWire} on construction. Confined to the
 * event loop.
 */
@FunctionalInterface
interface Attacker {
    /** Every {@link AttackRun#TURN_MILLIS} while the connection stands. */
    void onTurn();

    /** The connection stands. */
    default void onOpen() {}

    /**
     * The server has sent something.
     *
     * @param bytes only for the duration of the call
     */
    default void onBytes(ByteBuf bytes) {}
}
