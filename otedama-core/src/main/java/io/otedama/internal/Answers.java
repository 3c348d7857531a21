package io.otedama.internal;

import io.otedama.error.JournalException;
import io.otedama.error.PoolException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Waits for a future from another pool thread with a timeout, and converts failures to {@link PoolException}. */
public final class Answers {
    /** The default timeout; longer than a pool under full load needs. */
    public static final long WAIT_MS = 10_000;

    private Answers() {}

    /** Like {@link #await(Future, long, String)}, with a timeout of {@link #WAIT_MS}. */
    public static <T extends @Nullable Object> T await(Future<T> answer, String silence) {
        return await(answer, WAIT_MS, silence);
    }

    /**
     * Waits for a result.
     *
     * @param silence the message for a timeout, or for a failure that lacks context
     * @throws PoolException the one that the other thread threw, or a new one with that message; the interrupt status
     *     is preserved
     */
    public static <T extends @Nullable Object> T await(Future<T> answer, long millis, String silence) {
        try {
            return answer.get(millis, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof PoolException known && !(known instanceof JournalException)
                    ? known
                    : new PoolException(silence, e.getCause() instanceof Exception cause ? cause : e);
        } catch (TimeoutException e) {
            throw new PoolException(silence, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PoolException(silence + ": interrupted", e);
        }
    }
}
