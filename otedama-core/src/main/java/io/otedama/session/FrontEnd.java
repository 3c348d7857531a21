package io.otedama.session;

import io.otedama.spi.PoolComponent;

/**
 * A server through which miners connect, in any protocol. A pool may have several, and attaches each once before
 * starting it.
 */
public interface FrontEnd extends PoolComponent {
    /** Supplies the engine's entry point. Called once, before {@link #start()}. */
    void attach(MinerIngress ingress);

    /** Whether miners can connect now; false before start, and from {@link #drain()} on. Thread-safe. */
    default boolean isAccepting() {
        return true;
    }

    /**
     * Closes all connections and accepts none until {@link #resume()}, so that miners fail over to their backup pool
     * while there is no work. Idempotent and thread-safe. Does nothing by default.
     */
    default void suspend() {}

    /**
     * Accepts connections again after {@link #suspend()}. Thread-safe.
     *
     * @throws io.otedama.error.PoolException if that fails; the call may be retried
     */
    default void resume() {}
}
