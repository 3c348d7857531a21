package io.otedama.history;

import java.util.concurrent.TimeUnit;

/**
 * Lets readers wait for the query store to reach a journal record, and wakes its follower for them. A store that fails,
 * or has let one reader time out, delays no further reader until it has caught up. Thread-safe.
 */
final class StoreProgress {
    /** Far more than a working store needs. */
    private static final long NS_PER_ROW = TimeUnit.MILLISECONDS.toNanos(1);

    private volatile long applied;
    private long wanted;
    private long notified;
    private boolean hasUnreadRecord;
    private long timedOut;
    private long lastProgressNs;
    private boolean isAttempting;
    private boolean isWakeUpDue;
    private boolean isFailing;
    private boolean isStopped;

    long applied() {
        return applied;
    }

    synchronized void onApplied(long sequence) {
        applied = sequence;
        lastProgressNs = System.nanoTime();
        notifyAll();
    }

    /** Notes that the journal has a record that should not wait for the share totals. */
    synchronized void onRecord(long sequence) {
        notified = sequence;
        if (!hasUnreadRecord) {
            hasUnreadRecord = true;
            notifyAll();
        }
    }

    /** @param lastReadable the last record that the attempt may read */
    synchronized void beforeAttempt(long lastReadable) {
        hasUnreadRecord = notified > lastReadable;
        isAttempting = true;
        lastProgressNs = System.nanoTime();
    }

    /** Notes that the follower is still reading, and gives it the time to write this many rows. */
    synchronized void onRead(int rows) {
        lastProgressNs = System.nanoTime() + rows * NS_PER_ROW;
    }

    synchronized void onAttempt(boolean hasSucceeded) {
        isAttempting = false;
        isFailing = !hasSucceeded;
        notifyAll();
    }

    synchronized void stop() {
        isStopped = true;
        notifyAll();
    }

    /** Returns whether a reader has asked for a record that the store lacks. */
    synchronized boolean isAwaited() {
        return applied < wanted;
    }

    /** Returns whether a reader has given up on a record that the store still lacks. */
    synchronized boolean isOverdue() {
        return applied < timedOut;
    }

    /** Returns whether the follower's current attempt has made no progress for this long. */
    synchronized boolean isStalled(long millis) {
        return isAttempting && System.nanoTime() - lastProgressNs >= TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Returns whether a reader of this record would wait. */
    synchronized boolean isWorthAwaiting(long sequence) {
        return applied < sequence && !isOverdue() && !isFailing && !isStopped;
    }

    synchronized void await(long sequence, long timeoutMs) throws InterruptedException {
        if (isWorthAwaiting(sequence)) {
            wanted = Math.max(wanted, sequence);
            isWakeUpDue = true;
            notifyAll();
        }
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (isWorthAwaiting(sequence)) {
            if (!waitUntil(deadlineNs)) {
                timedOut = sequence;
                notifyAll();
            }
        }
    }

    /**
     * Pauses the follower until its next poll or a reader's request. Returns false once it is stopped.
     *
     * @param millis the pause once there is an {@linkplain #onRecord unread record}
     * @param idleMillis the pause otherwise
     */
    synchronized boolean pause(long millis, long idleMillis) throws InterruptedException {
        long startNs = System.nanoTime();
        boolean hasTimeLeft = true;
        while (hasTimeLeft && !isStopped && !isWakeUpDue) {
            hasTimeLeft = waitUntil(startNs + TimeUnit.MILLISECONDS.toNanos(hasUnreadRecord ? millis : idleMillis));
        }
        isWakeUpDue = false;
        return !isStopped;
    }

    private boolean waitUntil(long deadlineNs) throws InterruptedException {
        long leftNs = deadlineNs - System.nanoTime();
        TimeUnit.NANOSECONDS.timedWait(this, leftNs);
        return leftNs > 0;
    }
}
