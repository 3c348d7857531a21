package io.otedama.pipeline;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The bounded queue of shares that wait for an expensive hash. Thread-safe.
 *
 * <p>A forged share costs its sender nothing and the pool a whole hash. Shares from sessions that have already sent a
 * correct share therefore have a separate queue from those of new sessions and get three of every four verifications,
 * so a flood of forged shares delays only other newcomers. A share that claims to solve a block goes to the front of
 * the queue that its session uses, and has capacity reserved for it.
 *
 * @param <T> a waiting share
 */
final class VerificationQueue<T> {
    static final int BLOCK_CAPACITY = 16;
    static final int MIN_CAPACITY = 8;
    static final int MAX_CAPACITY = 16_384;

    private static final long PROVEN_BACKLOG_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long NEWCOMER_BACKLOG_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int NEWCOMER_TURN_PERIOD = 4;

    private final SubQueue proven = new SubQueue(PROVEN_BACKLOG_NS);
    private final SubQueue newcomers = new SubQueue(NEWCOMER_BACKLOG_NS);
    private final int threads;

    /** A moving average of the time per hash. */
    private long hashNs = TimeUnit.MILLISECONDS.toNanos(10);

    private long turn;
    private boolean closed;

    private final class SubQueue {
        private final Deque<T> blocks = new ArrayDeque<>();
        private final Deque<T> shares = new ArrayDeque<>();
        private final long backlogNs;

        SubQueue(long backlogNs) {
            this.backlogNs = backlogNs;
        }

        boolean offer(T share, boolean claimsBlock) {
            if (claimsBlock && blocks.size() < BLOCK_CAPACITY) {
                return blocks.add(share);
            }
            return shares.size() < capacity() && shares.add(share);
        }

        long capacity() {
            return Math.min(MAX_CAPACITY, Math.max(MIN_CAPACITY, backlogNs * threads / hashNs));
        }

        boolean isEmpty() {
            return blocks.isEmpty() && shares.isEmpty();
        }

        T remove() {
            return blocks.isEmpty() ? shares.remove() : blocks.remove();
        }
    }

    VerificationQueue(int threads) {
        this.threads = threads;
    }

    /** Queues a share, or returns false if the queue for its kind of session is full. */
    synchronized boolean offer(T share, boolean fromProvenSession, boolean claimsBlock) {
        if (closed || !(fromProvenSession ? proven : newcomers).offer(share, claimsBlock)) {
            return false;
        }
        notifyAll();
        return true;
    }

    /** Returns whether the shares of proven sessions take up half of their capacity. */
    synchronized boolean isHalfFull() {
        return proven.shares.size() >= proven.capacity() / 2;
    }

    /** Waits for the next share. Returns null once the queue is closed. */
    synchronized @Nullable T take() throws InterruptedException {
        while (!closed && proven.isEmpty() && newcomers.isEmpty()) {
            wait();
        }
        if (closed) {
            return null;
        }
        boolean newcomersNext = proven.isEmpty() || (!newcomers.isEmpty() && ++turn % NEWCOMER_TURN_PERIOD == 0);
        return (newcomersNext ? newcomers : proven).remove();
    }

    /** Records how long one hash took, which determines how many shares may wait. */
    synchronized void onHashed(long elapsedNs) {
        hashNs = Math.max(1, hashNs + (elapsedNs - hashNs) / 8);
    }

    synchronized void close() {
        closed = true;
        notifyAll();
    }
}
