package io.otedama.node;

import io.otedama.internal.Timeline;
import io.otedama.node.notify.TipHint;
import io.otedama.node.notify.TipListener;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Coalesces tip hints that arrive while the feed is busy, so that a burst of notifications causes one template fetch.
 * Any thread may add hints; the feed thread takes them.
 */
final class PendingHint implements TipListener {
    private @Nullable TipHint hint;
    private boolean forced;
    private boolean closed;

    /**
     * The coalesced hints.
     *
     * @param hint the latest hint, null if there was none
     * @param forced whether a template was requested even if the tip is unchanged
     */
    record Pending(@Nullable TipHint hint, boolean forced) {
        boolean isEmpty() {
            return hint == null && !forced;
        }
    }

    @Override
    public synchronized void onTipHint(TipHint next) {
        boolean keepResync = hint != null && hint.tip() == null;
        hint = keepResync ? hint : next; // A resync request must not be overwritten by a hint for a specific tip.
        notifyAll();
    }

    synchronized void refresh() {
        forced = true;
        notifyAll();
    }

    /** Waits up to the timeout for a hint, then returns and clears whatever is pending. */
    Pending take(long timeoutNs) throws InterruptedException {
        Timeline.current().pause(timeoutNs, this::awaitHint);
        return drain();
    }

    private synchronized boolean awaitHint(long timeoutNs) throws InterruptedException {
        long deadlineNs = System.nanoTime() + timeoutNs;
        for (long remainingNs = timeoutNs;
                hint == null && !forced && !closed;
                remainingNs = deadlineNs - System.nanoTime()) {
            if (remainingNs <= 0) {
                return false;
            }
            TimeUnit.NANOSECONDS.timedWait(this, remainingNs);
        }
        return true;
    }

    private synchronized Pending drain() {
        Pending pending = new Pending(hint, forced);
        hint = null;
        forced = false;
        return pending;
    }

    synchronized void close() {
        closed = true;
        notifyAll();
    }

    synchronized boolean isClosed() {
        return closed;
    }
}
