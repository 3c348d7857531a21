package io.otedama.internal;

import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Waits for a future from another pool thread with a timeout, and converts failures to {@link PoolException}. */
public final class FutureResults {
    /** The default timeout; longer than a pool under full load needs. */
    public static final long DEFAULT_TIMEOUT_MS = 10_000;

    private FutureResults() {}

    /** Like {@link #await(Future, long, String)}, with a timeout of {@link #DEFAULT_TIMEOUT_MS}. */
    public static <T extends @Nullable Object> T await(Future<T> future, String timeoutMessage) {
        return await(future, DEFAULT_TIMEOUT_MS, timeoutMessage);
    }

    /**
     * Waits for a result.
     *
     * @param timeoutMessage the message for a timeout, or for a failure that lacks context
     * @throws PoolException the one that the other thread threw, or a new one with that message; the interrupt status
     *     is preserved
     */
    public static <T extends @Nullable Object> T await(Future<T> future, long timeoutMillis, String timeoutMessage) {
        try {
            return Interrupts.get(future, timeoutMillis);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof PoolClosedException closed) {
                throw closed;
            }
            throw e.getCause() instanceof PoolException poolException && !(poolException instanceof JournalException)
                    ? poolException
                    : new PoolException(timeoutMessage, e.getCause() instanceof Exception cause ? cause : e);
        } catch (TimeoutException e) {
            throw new PoolException(timeoutMessage, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PoolException(timeoutMessage + ": interrupted", e);
        }
    }
}
