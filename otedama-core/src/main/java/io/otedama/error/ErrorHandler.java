package io.otedama.error;

/**
 * Receives failures that cannot be reported to a caller, such as an exception in a pipeline stage, a listener or a
 * background task. It may be called from any pool thread, and must not block. If it throws, the pool logs
 * that and continues.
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
