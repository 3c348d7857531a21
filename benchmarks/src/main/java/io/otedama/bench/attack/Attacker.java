package io.otedama.bench.attack;

import io.netty.buffer.ByteBuf;

/**
 * The behavior of one attacking connection, which receives its {@link AttackConnection} on construction. Confined to the
 * event loop.
 */
@FunctionalInterface
interface Attacker {
    /** Called every {@link AttackRun#TURN_MILLIS} while the connection is open. */
    void onTurn();

    /** Called when the connection has been established. */
    default void onOpen() {}

    /**
     * Called when the server has sent data.
     *
     * @param bytes valid only during the call
     */
    default void onBytes(ByteBuf bytes) {}
}
