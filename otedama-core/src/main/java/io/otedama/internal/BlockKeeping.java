package io.otedama.internal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * When a found block may leave, of the pool's own chain or a merged one: once journal or archive has it, or after {@value #MAX_WAIT_MS} ms.
 * One that refuses it does not end the wait. Without it a process that dies could leave a block in the chain of which nothing is left here.
 * A force of a disk takes a few milliseconds; a block that is this late loses against a rival once in 24,000 times. Any thread.
 */
public final class BlockKeeping {
    public static final long MAX_WAIT_MS = 25;

    private final CompletableFuture<Boolean> kept = new CompletableFuture<>();
    private final long latestNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(MAX_WAIT_MS);

    /** The wait begins. */
    public BlockKeeping() {}

    /**
     * @param keeper completes when it has the block
     */
    public BlockKeeping by(CompletionStage<?> keeper) {
        var unused = keeper.thenRun(() -> kept.complete(true));
        return this;
    }

    /** Completes when the block may leave. */
    public CompletableFuture<?> over() {
        return kept.completeOnTimeout(false, latestNs - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    /** Returns when the block may leave. */
    public void await() {
        try {
            kept.get(latestNs - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            kept.complete(false);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
