package io.otedama.spi;

import io.otedama.chain.Target;
import java.math.BigInteger;

/**
 * A connection to another pool that supplies finished jobs and receives their shares. It reconnects by itself until it
 * is closed. An instance serves one pool and can be started once. Thread-safe; only {@link #close} may block.
 */
public interface UpstreamPool extends AutoCloseable {

    /** Returns the host and port, for logs. Contains no credentials. */
    String address();

    /** Begins to connect, and returns at once. */
    void start(Request request, Listener listener);

    /** Asks for the difficulty that suits this hashrate, now and on later connections. The upstream may ignore it. */
    void announceHashrate(BigInteger hashesPerSecond);

    /** Drops the current connection, if there is one, and connects again. */
    void reconnect();

    /** Closes the connection and stops its thread. Idempotent, and safe to call before {@link #start}. */
    @Override
    void close();

    /**
     * What the pool needs from an upstream.
     *
     * @param extranonceBytes the smallest usable extranonce2
     * @param versionMask the version bits that miners may roll; 0 for none
     * @param shareMultiplier the algorithm's factor between difficulty and target
     */
    record Request(int extranonceBytes, int versionMask, long shareMultiplier) {}

    /** Receives an upstream's messages, from one thread at a time. Implementations do not block. */
    interface Listener {

        /** A new job has arrived. */
        void onJob(UpstreamJob job);

        /** The share target has changed, and the upstream may already apply it to the jobs that it sent earlier. */
        void onTarget(Target target);

        /**
         * The connection has ended or could not be established. Its jobs are worthless.
         *
         * @param reason one short line for the operator, without credentials
         */
        void onDisconnected(String reason);
    }
}
