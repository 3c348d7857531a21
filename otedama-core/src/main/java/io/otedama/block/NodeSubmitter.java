package io.otedama.block;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.SubmitResult;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * Submits blocks to one node in order, on a dedicated thread. If the node is unreachable, or neither accepts nor
 * rejects the block, it retries with exponential backoff until a timeout. A retried block moves to the back of the
 * queue, so it delays neither later blocks nor other nodes.
 */
@Internal
public final class NodeSubmitter {
    /** The maximum number of blocks queued for one node; more than any chain produces in an hour. */
    static final int MAX_WAITING = 4096;

    /** How long an unresponsive node is retried. */
    static final long GIVE_UP_NS = TimeUnit.MINUTES.toNanos(10);

    private static final long INITIAL_BACKOFF_MS = 50;
    private static final long MAX_BACKOFF_MS = 2_000;
    private static final long INTERRUPTED_WAIT_MS = 1_000;
    private static final Log LOG = Log.of(NodeSubmitter.class);

    private final BlockSubmitter node;
    private final long giveUpNs;
    private final ThreadPoolExecutor executor;
    private String lastLoggedError = ""; // The last error that was logged. Accessed only by the submitter thread.

    public NodeSubmitter(BlockSubmitter node) {
        this(node, GIVE_UP_NS, MAX_WAITING);
    }

    /**
     * @param giveUpNs how long an unresponsive node is retried
     * @param maxWaiting the maximum number of queued blocks
     */
    public NodeSubmitter(BlockSubmitter node, long giveUpNs, int maxWaiting) {
        this.node = node;
        this.giveUpNs = giveUpNs;
        // The name omits the node's address, because thread dumps and recordings get shared.
        this.executor = Threads.prestarted("otedama-submit", maxWaiting);
    }

    /** Returns whether a block for this node is queued or being submitted. */
    boolean isSubmittingTo(BlockSubmitter submitter) {
        return node.equals(submitter)
                && (executor.getActiveCount() > 0 || !executor.getQueue().isEmpty());
    }

    String name() {
        return node.name();
    }

    /**
     * Queues a block for this node alone.
     *
     * @param onResult receives the node's response, if there is one
     * @throws RejectedExecutionException if {@value #MAX_WAITING} blocks are already queued
     */
    public void submit(Hash256 hash, byte[] rawBlock, Consumer<SubmitResult> onResult) {
        submit(hash, submitter -> submitter.submit(rawBlock, hash), onResult, lastError -> {});
    }

    /**
     * Queues a block. Exactly one of the two callbacks is called, on this node's thread.
     *
     * @param attempt submits it to the node; retried while it throws
     * @param onGiveUp receives the error message of the last attempt
     * @throws RejectedExecutionException if the queue is full
     */
    public <T> void submit(
            Hash256 hash, Function<BlockSubmitter, T> attempt, Consumer<T> onResponse, Consumer<String> onGiveUp) {
        submit(hash, true, attempt, onResponse, onGiveUp);
    }

    /** @param retry false to give up after one attempt */
    <T> void submit(
            Hash256 hash,
            boolean retry,
            Function<BlockSubmitter, T> attempt,
            Consumer<T> onResponse,
            Consumer<String> onGiveUp) {
        executor.execute(new Attempts<>(hash, retry ? giveUpNs : 0, attempt, onResponse, onGiveUp));
    }

    /** The submission attempts for one block. */
    private final class Attempts<T> implements Runnable {
        private final Hash256 hash;
        private final Function<BlockSubmitter, T> attempt;
        private final Consumer<T> onResponse;
        private final Consumer<String> onGiveUp;
        private final long deadlineNs;
        private long backoffMs = INITIAL_BACKOFF_MS;
        private String lastError = "the pool is shutting down";

        private Attempts(
                Hash256 hash,
                long retryNs,
                Function<BlockSubmitter, T> attempt,
                Consumer<T> onResponse,
                Consumer<String> onGiveUp) {
            this.hash = hash;
            this.deadlineNs = System.nanoTime() + retryNs;
            this.attempt = attempt;
            this.onResponse = onResponse;
            this.onGiveUp = onGiveUp;
        }

        @Override
        public void run() {
            while (!Thread.currentThread().isInterrupted()) {
                if (tryDeliver()) {
                    return;
                }
                if (System.nanoTime() - deadlineNs >= 0 || !Threads.sleep(backoffMs)) {
                    break;
                }
                backoffMs = Math.min(backoffMs * 2, MAX_BACKOFF_MS);
                if (requeue()) {
                    return;
                }
            }
            onGiveUp.accept(lastError);
        }

        private boolean tryDeliver() {
            T response = attemptOnce();
            if (response == null) {
                return false;
            }
            try {
                onResponse.accept(response);
            } catch (Throwable e) { // The node has the block regardless.
                LOG.error("Failed to process the response of {} to block {}", node.name(), hash, e);
            }
            return true;
        }

        /**
         * Makes one attempt. Returns null if there is no response, whatever was thrown: a block is worth another
         * attempt even after an {@link Error}.
         */
        private @Nullable T attemptOnce() {
            try {
                return attempt.apply(node);
            } catch (NodeException e) {
                lastError = String.valueOf(e.getMessage());
                LOG.atLevel(lastError.equals(lastLoggedError) ? Level.DEBUG : Level.WARN)
                        .log("Could not submit block {} to {}; retrying: {}", hash, node.name(), lastError);
                lastLoggedError = lastError;
            } catch (Throwable e) {
                lastError = String.valueOf(e.getMessage());
                LOG.error("Unexpected error while submitting block {} to {}", hash, node.name(), e);
            }
            return null;
        }

        /**
         * Moves this block to the back of the queue. Returns false if no other block is waiting or the queue accepts no
         * more.
         */
        private boolean requeue() {
            return !executor.getQueue().isEmpty() && Threads.offer(executor, this);
        }
    }

    /** Stops accepting blocks. */
    public void shutdown() {
        executor.shutdown();
    }

    /** Waits up to the given time for pending submissions, then interrupts them. */
    public void close(long waitMs) {
        if (!Threads.shutdownOrInterrupt(executor, waitMs)) {
            Threads.shutdownAndWait(executor, INTERRUPTED_WAIT_MS);
        }
    }
}
