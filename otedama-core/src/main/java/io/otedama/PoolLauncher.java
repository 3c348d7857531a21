package io.otedama;

import io.otedama.error.ErrorHandler;
import io.otedama.event.PoolListener;
import io.otedama.payment.PaymentPolicy;
import java.net.InetSocketAddress;

/**
 * A builder of a complete pool, as seen by a tool that starts one without depending on {@code otedama-pool}, such as
 * the test kit. {@code Otedama.builder()} returns one; applications need not implement it. Each method that configures
 * the pool changes this builder and returns it. Not thread-safe.
 */
public interface PoolLauncher {
    /** Sets a key of {@code pool.yaml} by its dotted name, replacing any earlier value. */
    PoolLauncher set(String key, Object value);

    /** Sets when and how miners are paid. */
    PoolLauncher payments(PaymentPolicy policy);

    /** Adds a listener, which receives each event after those added before it. */
    PoolLauncher listener(PoolListener listener);

    /** Sets the handler for errors on the pool's own threads. */
    PoolLauncher errorHandler(ErrorHandler handler);

    /** Builds and starts the pool, and returns once miners can connect. */
    Instance start();

    /** A complete pool that was started. Thread-safe. */
    interface Instance extends AutoCloseable {
        /** Returns the engine, for queries and control. */
        Pool pool();

        /** Returns the address of the Stratum port, with the port number that was actually bound. */
        InetSocketAddress stratumAddress();

        /** Shuts the pool down gracefully and closes everything that it opened. */
        @Override
        void close();
    }
}
