package io.otedama.block;

import io.otedama.annotation.Internal;
import io.otedama.chain.Hash256;
import io.otedama.error.NodeException;
import io.otedama.internal.Threads;
import io.otedama.spi.BlockSubmitter;
import io.otedama.spi.SubmitResult;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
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

    private static final long FIRST_PAUSE_MS = 50;
    private static final long LONGEST_PAUSE_MS = 2_000;
    private static final long INTERRUPTED_WAIT_MS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(NodeSubmitter.class);

    private final BlockSubmitter node;
    private final long giveUpNs;
    private final ThreadPoolExecutor thread;
    private String told = ""; // The last error that was logged. Accessed only by the submitter thread.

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
        this.thread = Threads.ready("otedama-submit", maxWaiting);
    }

    String name() {
        return node.name();
    }

    /**
     * Queues a block for this node alone.
     *
     * @param answer receives the node's response, if there is one
     * @throws RejectedExecutionException if {@value #MAX_WAITING} blocks are already queued
     */
    public void submit(Hash256 hash, byte[] rawBlock, Consumer<SubmitResult> answer) {
        submit(hash, submitter -> submitter.submit(rawBlock, hash), answer, why -> {});
    }

    /**
     * Queues a block. Exactly one of the two callbacks is called, on this node's thread.
     *
     * @param attempt submits it to the node; retried while it throws
     * @param gaveUp receives the error message of the last attempt
     * @throws RejectedExecutionException if the queue is full
     */
    public <T> void submit(
            Hash256 hash, Function<BlockSubmitter, T> attempt, Consumer<T> answered, Consumer<String> gaveUp) {
        thread.execute(new Attempts<>(hash, attempt, answered, gaveUp));
    }

    /** The submission attempts for one block. */
    private final class Attempts<T> implements Runnable {
        private final Hash256 hash;
        private final Function<BlockSubmitter, T> attempt;
        private final Consumer<T> answered;
        private final Consumer<String> gaveUp;
        private final long endNs = System.nanoTime() + giveUpNs;
        private long pauseMs = FIRST_PAUSE_MS;
        private String why = "the pool is shutting down";

        private Attempts(
                Hash256 hash, Function<BlockSubmitter, T> attempt, Consumer<T> answered, Consumer<String> gaveUp) {
            this.hash = hash;
            this.attempt = attempt;
            this.answered = answered;
            this.gaveUp = gaveUp;
        }

        @Override
        public void run() {
            while (!Thread.currentThread().isInterrupted()) {
                if (isAnswered()) {
                    return;
                }
                if (System.nanoTime() - endNs > 0 || !Threads.sleep(pauseMs)) {
                    break;
                }
                pauseMs = Math.min(pauseMs * 2, LONGEST_PAUSE_MS);
                if (linesUpAgain()) {
                    return;
                }
            }
            gaveUp.accept(why);
        }

        private boolean isAnswered() {
            T answer = ask();
            if (answer == null) {
                return false;
            }
            try {
                answered.accept(answer);
            } catch (RuntimeException | Error e) { // The node has the block regardless.
                LOG.error("Failed to process the response of {} to block {}", node.name(), hash, e);
            }
            return true;
        }

        /**
         * Makes one attempt. Returns null if there is no response, whatever was thrown: a block is worth another
         * attempt even after an {@link Error}.
         */
        private @Nullable T ask() {
            try {
                return attempt.apply(node);
            } catch (NodeException e) {
                why = String.valueOf(e.getMessage());
                LOG.atLevel(why.equals(told) ? Level.DEBUG : Level.WARN)
                        .log("Could not submit block {} to {}; retrying: {}", hash, node.name(), why);
                told = why;
            } catch (RuntimeException | Error e) {
                why = String.valueOf(e.getMessage());
                LOG.error("Unexpected error while submitting block {} to {}", hash, node.name(), e);
            }
            return null;
        }

        /**
         * Moves this block to the back of the queue. Returns false if no other block is waiting or the queue accepts no
         * more.
         */
        private boolean linesUpAgain() {
            return !thread.getQueue().isEmpty() && Threads.offer(thread, this);
        }
    }

    /** Stops accepting blocks. */
    public void shutdown() {
        thread.shutdown();
    }

    /** Waits up to the given time for pending submissions, then interrupts them. */
    public void close(long waitMs) {
        if (!Threads.end(thread, waitMs)) {
            Threads.finish(thread, INTERRUPTED_WAIT_MS);
        }
    }
}
