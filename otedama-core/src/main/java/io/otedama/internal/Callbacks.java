package io.otedama.internal;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an application's callbacks off the pool's threads. A dependent stage runs on the thread that completes its future, and
 * if it waits there for the pool, it blocks the thread that has to respond.
 */
public final class Callbacks {
    private Callbacks() {}

    /**
     * Returns a future with the same result, which completes on a thread of its own. A shared executor would only move the
     * deadlock to its last free thread, and these futures follow an fsync or a wallet call, which cost more than a thread.
     */
    public static <T extends @Nullable Object> CompletableFuture<T> detached(CompletableFuture<T> source) {
        if (source.isDone()) {
            return source;
        }
        CompletableFuture<T> detached = new CompletableFuture<>();
        var unused = source.whenComplete((value, failure) -> runAlone(() -> {
            if (failure == null) {
                detached.complete(value);
            } else {
                detached.completeExceptionally(failure);
            }
        }));
        return detached;
    }

    private static void runAlone(Runnable completion) {
        try {
            Threads.expendable("otedama-callback", completion).start();
        } catch (OutOfMemoryError noThread) {
            completion.run(); // The caller must get its result in any case.
        }
    }
}
