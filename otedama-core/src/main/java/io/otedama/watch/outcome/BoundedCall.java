package io.otedama.watch.outcome;

import io.otedama.internal.Log;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes a call that may hang on another thread, so that the checks continue without its result. At most one call is
 * outstanding. Not thread-safe.
 */
final class BoundedCall<T> {
    private static final Log LOG = Log.of(OutcomeChecks.class);

    private final Executor executor;
    private final long timeoutMs;
    private final boolean usesLateResult;
    private @Nullable Future<T> outstanding;

    /**
     * @param usesLateResult whether a result that arrives after its call timed out is returned by the next call instead
     *     of being discarded
     */
    BoundedCall(Executor executor, long timeoutMs, boolean usesLateResult) {
        this.executor = executor;
        this.timeoutMs = timeoutMs;
        this.usesLateResult = usesLateResult;
    }

    /** Returns the result; empty if the call fails or takes too long, or if an earlier one has not returned yet. */
    Optional<T> call(Supplier<T> task) {
        Future<T> earlier = outstanding;
        if (earlier != null && !earlier.isDone()) {
            return Optional.empty();
        }
        try {
            Future<T> future =
                    earlier != null && usesLateResult ? earlier : CompletableFuture.supplyAsync(task, executor);
            outstanding = future;
            T result = future.get(timeoutMs, TimeUnit.MILLISECONDS);
            outstanding = null;
            return Optional.of(result);
        } catch (ExecutionException | RejectedExecutionException e) {
            outstanding = null;
            LOG.debug("An outcome check could not read its data: {}", e.toString());
        } catch (TimeoutException e) {
            LOG.debug("An outcome check is still waiting for its data after {} ms", timeoutMs);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }
}
