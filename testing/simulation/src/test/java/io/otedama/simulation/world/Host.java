package io.otedama.simulation.world;

import io.otedama.Pool;
import io.otedama.PoolHealth;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** The servers that run the pool, as its operator handles them. */
public interface Host extends AutoCloseable {
    /** Starts the pool with the current settings, after a stop or a kill. */
    void start();

    /** Shuts the pool down gracefully. */
    void stop();

    /** Shuts down what must stop so that the next start runs the pool with the current settings. */
    default void stopForRestart() {
        stop();
    }

    /** Ends the pool at this instant, keeping only what it has written. Thread-safe. */
    void kill();

    /** Like {@link #kill}, but returns false and does nothing while the operator is changing the servers. Thread-safe. */
    default boolean tryKill() {
        kill();
        return true;
    }

    /** Cuts the power while the pool writes a share, so that only the beginning of that record reaches the disk. */
    void cutPower();

    /** Returns whether the pool was started, and has not been stopped or killed since. */
    boolean isUp();

    /** Runs a command-line tool on the pool's settings and data, and returns its output. It must succeed. */
    List<String> command(String... words);

    /** Replays the journal of the stopped pool, which must agree with its snapshots. */
    default void verifyLedger() {
        command("ledger", "verify");
    }

    /** Backs up the running pool to a directory. */
    default void backUp(String backups) {
        command("backup", backups);
    }

    /** Replaces the data of the stopped pool with the newest backup in a directory. */
    void restore(String backups);

    /**
     * Returns whether a real-time timeout has expired that no fault caused, as it can on an overloaded computer. The
     * oracle cannot know whether a share that was in flight then has been credited.
     */
    default boolean wasDisturbed() {
        return false;
    }

    Pool pool();

    PoolHealth health();

    InetSocketAddress stratumAddress();

    Optional<URI> dashboardUrl();

    @Override
    void close();
}
