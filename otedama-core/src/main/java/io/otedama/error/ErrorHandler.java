package io.otedama.error;

/**
 * Receives failures that cannot be reported to a caller, such as an exception in a pipeline stage, a listener or a
 * background task. It may be called from any pool thread, and must not block. If it throws, the pool logs
 * that and continues. It may close the pool, which here only begins the shutdown.
 *
 * <p>Errors that only close one connection, fail one block submission or fail a store update are logged, and do
 * not arrive here. A {@code CoreNode} has a handler of its own.
 *
 * <h2>If your own code throws an exception or an error</h2>
 *
 * <ul>
 *   <li>A listener: the other listeners are still notified.
 *   <li>An authenticator: the login is rejected as temporarily unavailable.
 *   <li>A vardiff policy, or the hasher of a cheap algorithm: the miner's connection is closed.
 *   <li>A source of coinbase splits: no new jobs are issued, and the call is retried every second.
 *   <li>A metrics sink: that metric is wrong, which the pool reports once per name.
 *   <li>An SLF4J binding, appender or filter: the line is lost, which the pool reports once on standard error.
 *       This covers the loggers under {@code io.otedama}. Libraries such as HttpClient call SLF4J themselves, so
 *       their calls to a node fail.
 *   <li>A block submitter: the block is resubmitted, and after ten minutes health reports {@code
 *       BLOCK_UNSUBMITTED}.
 *   <li>A chain view, a wallet or a store: the call is retried shortly.
 *   <li>The hasher of an expensive algorithm, a payout book, or a journal with anything but a {@link
 *       JournalException}: the pool stops, to avoid crediting shares incorrectly.
 * </ul>
 */
@FunctionalInterface
public interface ErrorHandler {
    /**
     * Called once per failure.
     *
     * @param where the component that failed, for example {@code pipeline} or {@code listener}
     * @param error the exception that it threw
     * @param fatal true if the pool stops because of it
     */
    void onError(String where, Throwable error, boolean fatal);

    /**
     * Runs a task and reports anything it throws as a non-fatal error, so that the calling thread keeps running.
     *
     * @param where as in {@link #onError}
     */
    default void guard(String where, Runnable step) {
        try {
            step.run();
        } catch (Throwable e) {
            try {
                onError(where, e, false);
            } catch (Throwable reportingFailure) {
                // Reporting failed too (out of memory, or a handler that throws). Keeping the thread alive matters
                // more.
            }
        }
    }
}
