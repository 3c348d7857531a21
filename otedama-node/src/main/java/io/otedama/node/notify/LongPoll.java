package io.otedama.node.notify;

import io.otedama.chain.Hash256;
import io.otedama.error.ErrorHandler;
import io.otedama.error.NodeException;
import io.otedama.internal.Backoff;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one long poll open at the active daemon, on a single thread. It polls the latest target passed to {@link
 * #follow}, sends a {@link TipHint} when the daemon responds, and then waits for the next target. The receiver fetches
 * a template and calls {@code follow} with the new tip, so there is at most one hint per fetch.
 */
public final class LongPoll implements AutoCloseable {
    private static final Log LOG = Log.of(LongPoll.class);
    private static final String THREAD_NAME = "otedama-node-longpoll";
    private static final long CLOSE_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(5);
    private static final long JOIN_MS = 50;

    private final TipListener listener;
    private final ErrorHandler errors;
    private final Backoff backoff;

    private @Nullable LongPollTarget next; // guarded by this; null if there is no new target
    private volatile @Nullable LongPollTarget current; // the target of the call in progress
    private boolean closed; // guarded by this
    private final Thread thread = Threads.of(THREAD_NAME, this::run);
    private @Nullable Report lastReport; // confined to the thread

    private record Report(String node, Hash256 knownTip, Hash256 tip) {}

    /**
     * @param listener called on this object's thread
     * @param backoff after failures; used by this object's thread only
     */
    public LongPoll(TipListener listener, Backoff backoff, ErrorHandler errors) {
        this.listener = listener;
        this.backoff = backoff;
        this.errors = errors;
    }

    public void start() {
        thread.start();
    }

    /**
     * Sets the next target. A call in progress to the same node continues, because it returns by itself if its tip is
     * outdated; a call to another node is cancelled. Thread-safe and non-blocking.
     */
    public void follow(LongPollTarget target) {
        LongPollTarget inProgress;
        synchronized (this) {
            next = target;
            inProgress = current;
            notifyAll();
        }
        if (inProgress != null && !inProgress.node().equals(target.node())) {
            inProgress.cancel().run();
        }
    }

    private void run() {
        try {
            for (LongPollTarget target = take(); target != null; target = take()) {
                poll(target);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void poll(LongPollTarget target) throws InterruptedException {
        try {
            Hash256 tip = target.call().apply(target.tip());

            if (!isSuperseded(target, tip)) {
                listener.onTipHint(new TipHint("long poll of " + target.node(), tip));
            }
            Report report = new Report(target.node(), target.tip(), tip);
            if (report.equals(lastReport)) {
                // A caching proxy repeats its response at once, and each hint fetches a template that restarts this
                // poll.
                pauseWhile(
                        () -> next == null || (isSameNode(target) && next.tip().equals(target.tip())),
                        backoff.failed());
            } else {
                backoff.succeeded();
            }
            lastReport = report;
        } catch (NodeException e) {
            LOG.debug("Long poll failed: {}", e.getMessage());
            retryAfter(target, backoff.failed());
        } catch (RuntimeException | Error e) {
            errors.onError(THREAD_NAME, e, false);
            retryAfter(target, backoff.failed());
        } finally {
            current = null;
        }
    }

    /** Returns whether a template on the new tip has already been fetched in the meantime. */
    private synchronized boolean isSuperseded(LongPollTarget completed, Hash256 tip) {
        if (next != null && next.tip().equals(completed.tip()) && isSameNode(completed)) {
            next = null; // It would return the same tip immediately.
        }
        return next != null && next.tip().equals(tip);
    }

    /**
     * Waits for the backoff delay, or until a target on another node is set, then schedules the same target again
     * unless there is a newer one.
     */
    private synchronized void retryAfter(LongPollTarget target, long pauseNs) throws InterruptedException {
        pauseWhile(() -> isSameNode(target), pauseNs);
        if (next == null) {
            next = target;
        }
    }

    private synchronized void pauseWhile(BooleanSupplier condition, long pauseNs) throws InterruptedException {
        long deadlineNs = System.nanoTime() + pauseNs;
        for (long remainingNs = pauseNs; remainingNs > 0 && !closed && condition.getAsBoolean(); ) {
            TimeUnit.NANOSECONDS.timedWait(this, remainingNs);
            remainingNs = deadlineNs - System.nanoTime();
        }
    }

    private boolean isSameNode(LongPollTarget target) {
        return next == null || next.node().equals(target.node());
    }

    private synchronized @Nullable LongPollTarget take() throws InterruptedException {
        while (next == null && !closed) {
            wait();
        }
        current = closed ? null : next;
        next = null;
        return current;
    }

    /** Cancels the call in progress and waits for the thread to stop. Call it from another thread. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }

        for (long waitedMs = 0; thread.isAlive() && waitedMs < CLOSE_TIMEOUT_MS; waitedMs += JOIN_MS) {
            LongPollTarget inProgress = current;
            if (inProgress != null) {
                inProgress.cancel().run(); // Cancel repeatedly, since the call may have been just about to start.
            }
            Threads.join(thread, JOIN_MS);
        }
    }
}
