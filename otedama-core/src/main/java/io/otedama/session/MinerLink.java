package io.otedama.session;

import io.otedama.share.ShareVerdict;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A miner's connection and its access to the engine, as a {@link LineDialog} sees them. One worker mines on each
 * connection. Use it only within the dialog's own methods and callbacks.
 */
public interface MinerLink {
    /**
     * Authenticates the connection's worker, and never blocks. The miner's further lines wait for the result. On
     * success, work follows through {@link LineDialog#onWork}.
     *
     * @param user {@code ACCOUNT} or {@code ACCOUNT.WORKER}
     * @param password may contain the options that Stratum V1 passwords have, such as {@code d=5000}
     * @param onResult called once on the event loop, immediately or later, unless the connection closes first. It
     *     receives the reason for a rejection, as a message for the miner; empty on success
     */
    default void login(String user, String password, String userAgent, Consumer<Optional<String>> onResult) {
        onResult.accept(login(user, password, userAgent));
    }

    /**
     * Like {@link #login(String, String, String, Consumer)}, but returns the result. Prefer that method: this one makes
     * every miner on the event loop wait for an application's authenticator.
     */
    Optional<String> login(String user, String password, String userAgent);

    /**
     * Submits a share.
     *
     * @param jobNumber the {@link io.otedama.spi.MiningJob#number()} that the miner names; negative if it is unreadable
     * @param answer passed to {@link io.otedama.chain.Puzzle#attempt}; must not be modified afterwards
     * @param onVerdict called once with the final verdict, immediately or when the share is durable, unless the
     *     connection closes first
     */
    void submit(long jobNumber, byte[] answer, Consumer<ShareVerdict> onVerdict);

    /** Queues a message for the miner and appends the line ending. */
    void send(String line);

    /** Reports a malformed request to the guard. Too many of them close the connection. */
    void reportMalformed();

    /**
     * Logs for the operator that the dialog has rejected a login itself, without calling {@link #login}. The default
     * does nothing.
     *
     * @param user as the miner sent it; a password in it is masked
     * @param reason must not repeat the miner's text
     */
    default void reportRejectedLogin(String user, String reason) {}

    /** Closes the connection once the queued messages have been sent. */
    void close();
}
