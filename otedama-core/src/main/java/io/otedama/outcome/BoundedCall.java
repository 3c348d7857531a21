package io.otedama.outcome;

import io.otedama.internal.Threads;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a call that may hang on a thread of its own, so that the checks go on without its result. At most one call is
 * outstanding. Not thread-safe, except for {@link #close}.
 */
final class BoundedCall<T> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OutcomeChecks.class);
    private static final long CLOSE_MS = 1_000;

    private final ExecutorService thread = Threads.pool("otedama-outcomes-read", 1, 1);
    private final long waitMs;
    private final boolean usesLateResult;
    private @Nullable Future<T> outstanding;

    /** @param usesLateResult whether a result that missed its call answers the next one, instead of being discarded */
    BoundedCall(long waitMs, boolean usesLateResult) {
        this.waitMs = waitMs;
        this.usesLateResult = usesLateResult;
    }

    /** Returns the result; empty if the call fails or takes too long, or if an earlier one has not returned yet. */
    Optional<T> call(Supplier<T> task) {
        Future<T> earlier = outstanding;
        if (earlier != null && !earlier.isDone()) {
            return Optional.empty();
        }
        try {
            Future<T> future = earlier != null && usesLateResult ? earlier : thread.submit(task::get);
            outstanding = future;
            T result = future.get(waitMs, TimeUnit.MILLISECONDS);
            outstanding = null;
            return Optional.of(result);
        } catch (ExecutionException | RejectedExecutionException e) {
            outstanding = null;
            LOG.debug("An outcome check could not read its data: {}", e.toString());
        } catch (TimeoutException e) {
            LOG.debug("An outcome check is still waiting for its data after {} ms", waitMs);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    @Override
    public void close() {
        thread.shutdownNow();
        Threads.finish(thread, CLOSE_MS);
    }
}
