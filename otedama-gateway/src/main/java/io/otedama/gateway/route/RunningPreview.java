package io.otedama.gateway.route;

import io.otedama.spi.PoolClock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a dry run that has outlasted its request, so that a client gets the result by repeating that request. The dry run
 * of a booking replays the journal, which can take minutes. Thread-safe.
 */
final class RunningPreview {
    /** After this long without a request, the client has given up, and a result would be outdated for the next one. */
    static final long MAX_PAUSE_NS = TimeUnit.SECONDS.toNanos(5);

    private record Kept(Object request, CompletableFuture<?> result, long sinceNs) {}

    private final PoolClock clock;
    private @Nullable Kept kept;

    RunningPreview(PoolClock clock) {
        this.clock = clock;
    }

    /** Returns the dry run that was kept for an equal request, or else starts one. */
    synchronized CompletableFuture<?> resumeOrStart(Object request, Supplier<CompletableFuture<?>> start) {
        Kept previous = kept;
        if (previous == null || !previous.request.equals(request)) {
            return start.get();
        }
        kept = null;
        boolean isOutdated = previous.result.isDone() && clock.nanoTime() - previous.sinceNs > MAX_PAUSE_NS;
        return isOutdated ? start.get() : previous.result;
    }

    synchronized void keep(Object request, CompletableFuture<?> result) {
        kept = new Kept(request, result, clock.nanoTime());
    }
}
