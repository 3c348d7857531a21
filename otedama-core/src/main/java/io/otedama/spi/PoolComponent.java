package io.otedama.spi;

/**
 * A component whose lifecycle the pool manages, such as a node adapter, a front end or a store. The pool calls {@code
 * start}, {@code drain} and {@code close} once each, in that order, from its lifecycle thread. {@code health} may be
 * called from any thread at any time.
 */
public interface PoolComponent extends AutoCloseable {
    /** Returns a short name for logs, health checks and errors, without secrets. */
    String name();

    /**
     * Starts the component and blocks until it is ready. On failure, nothing is left running.
     *
     * @throws io.otedama.error.PoolException if it cannot start
     */
    void start();

    /** Stops accepting new work but completes what was already accepted. Returns without waiting for that. */
    default void drain() {}

    /** Stops all its threads and closes its sockets and files. Idempotent, and safe to call before {@code start}. */
    @Override
    void close();

    /** Returns the component's current health. Must not block. */
    ComponentHealth health();
}
