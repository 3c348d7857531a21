package io.otedama.stratum.client;

import io.otedama.annotation.Internal;
import io.otedama.internal.Log;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the submitted shares of one connection that still await a response. They are kept in a fixed array indexed by
 * the low bits of the request id, so responses may arrive in any order and nothing is allocated per share. Request ids
 * only increase, and an id is skipped if its array slot is still occupied. Thread-safe; listeners are called outside
 * the lock.
 */
@Internal
public final class PendingSubmits {
    private static final Log LOG = Log.of(PendingSubmits.class);

    private final int mask;
    private final long[] ids;
    private final long[] tokens;
    private final long[] deadlinesNs;
    private final @Nullable SubmitListener[] listeners;
    private long nextId;
    private long acceptedThrough;
    private int size;
    private boolean closed;

    /**
     * @param capacity the maximum number of pending submits, a power of two
     * @param firstId the first request ID, at least 1
     */
    public PendingSubmits(int capacity, long firstId) {
        mask = capacity - 1;
        ids = new long[capacity];
        tokens = new long[capacity];
        deadlinesNs = new long[capacity];
        listeners = new SubmitListener[capacity];
        nextId = firstId;
        acceptedThrough = firstId - 1;
    }

    /** Reserves a slot and returns the request id, or -1 if all slots are in use or the connection has closed. */
    public synchronized long add(long token, SubmitListener listener, long deadlineNs) {
        if (closed || size > mask) {
            return -1;
        }
        while (ids[(int) nextId & mask] != 0) {
            nextId++;
        }
        int slot = (int) nextId & mask;
        ids[slot] = nextId;
        tokens[slot] = token;
        deadlinesNs[slot] = deadlineNs;
        listeners[slot] = listener;
        size++;
        return nextId++;
    }

    /** Completes one submit; does nothing if the id is not pending. */
    public void complete(long id, SubmitOutcome outcome, int code, String message) {
        SubmitListener listener;
        long token;
        synchronized (this) {
            int slot = (int) id & mask;
            listener = id > 0 && ids[slot] == id ? listeners[slot] : null;
            if (listener == null) {
                return;
            }
            token = tokens[slot];
            ids[slot] = 0;
            listeners[slot] = null;
            size--;
        }
        try {
            listener.onReply(token, outcome, code, message);
        } catch (RuntimeException e) {
            LOG.warn("a submit listener failed", e);
        }
    }

    /**
     * Completes, in order, all pending submits up to and including this id, which the server accepted as a batch. Call
     * it on the event loop.
     */
    public void acceptThrough(long lastId) {
        for (long id = acceptedThrough + 1; id <= lastId; id++) {
            complete(id, SubmitOutcome.ACCEPTED, 0, "");
        }
        acceptedThrough = Math.max(acceptedThrough, lastId);
    }

    /** Returns the last ID that was assigned; initially one less than the first. */
    public synchronized long newestId() {
        return nextId - 1;
    }

    /** Completes every overdue submit with {@link SubmitOutcome#TIMED_OUT}. */
    public void expire(long nowNs) {
        if (size() == 0) {
            return;
        }
        for (int slot = 0; slot <= mask; slot++) {
            complete(overdueId(slot, nowNs), SubmitOutcome.TIMED_OUT, 0, "the submit timed out");
        }
    }

    /** Completes every pending submit because the connection has closed, and accepts no new ones. */
    public void close(String message) {
        synchronized (this) {
            closed = true;
        }
        for (int slot = 0; slot <= mask; slot++) {
            complete(idAt(slot), SubmitOutcome.CONNECTION_LOST, 0, message);
        }
    }

    public synchronized int size() {
        return size;
    }

    private synchronized long idAt(int slot) {
        return ids[slot];
    }

    /** Returns the ID in a slot if its deadline has passed, otherwise 0, which is never a valid ID. */
    private synchronized long overdueId(int slot, long nowNs) {
        return nowNs - deadlinesNs[slot] >= 0 ? ids[slot] : 0;
    }
}
