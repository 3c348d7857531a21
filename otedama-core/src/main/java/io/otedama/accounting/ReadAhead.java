package io.otedama.accounting;

import io.otedama.internal.SafeClose;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordType;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareRecord;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A prefetch buffer of shares from one position of the journal. Two threads share its cursor: the {@link TailReader},
 * which fills batches, and the owner (the ledger's thread), which consumes them. Whichever holds the lock reads, so
 * batches stay in journal order.
 *
 * <p>When no batch is ready, the owner reads a few shares itself instead of waiting. This matters for a short payout
 * window: its oldest share is near the end of the journal, where there is nothing to prefetch, so waiting would cost
 * two thread switches per read. The prefetching thread discards any error along with its cursor; the owner reads the
 * same position later and throws if the error persists.
 */
final class ReadAhead {
    /** The number of batches besides the one that the owner is consuming: 16,384 shares, 640 KiB. */
    static final int BATCHES = 32;

    /** The number of shares that the owner reads itself when no batch is ready. */
    static final int OWNER_READ_SHARES = 64;

    private final JournalSource journal;
    private final ArrayBlockingQueue<ShareBatch> filled = new ArrayBlockingQueue<>(BATCHES);
    private final ArrayBlockingQueue<ShareBatch> free = new ArrayBlockingQueue<>(BATCHES);

    /** A fair lock, so that a prefetch thread that returns quickly cannot keep the owner from a batch that is ready. */
    private final ReentrantLock lock = new ReentrantLock(true);

    // The next four fields are guarded by the lock.
    private final ShareRecord share = new ShareRecord();
    private @Nullable JournalCursor cursor;
    private long nextSequence;
    private int allocatedBatches;

    private volatile boolean closed;

    ReadAhead(JournalSource journal, long from) {
        this.journal = journal;
        this.nextSequence = from;
    }

    /**
     * Exchanges a consumed batch for the next one. Called by the owner.
     *
     * @param used the owner's previous batch, fully consumed
     * @return the next batch, or the same batch, empty, at the end of the journal
     * @throws io.otedama.error.JournalException if the next share cannot be read
     */
    ShareBatch exchange(ShareBatch used) {
        used.clear();
        ShareBatch ready = filled.poll();
        if (ready == null) {
            lock.lock();
            try {
                ready = filled.poll();
                if (ready == null) {
                    fill(used, OWNER_READ_SHARES);
                    return used;
                }
            } finally {
                lock.unlock();
            }
        }
        free.add(used);
        return ready;
    }

    /**
     * Fills one batch. Called by the prefetch thread.
     *
     * @return false if there is nothing more to do for now
     */
    boolean fillOne() {
        lock.lock();
        try {
            ShareBatch batch = closed ? null : takeFreeBatch();
            return batch != null && prefetch(batch);
        } finally {
            lock.unlock();
            if (closed) {
                release();
            }
        }
    }

    private boolean prefetch(ShareBatch batch) {
        batch.clear();
        try {
            fill(batch, ShareBatch.CAPACITY);
        } catch (RuntimeException | Error e) {
            // Ignored: the owner gets the error itself if it persists when the owner reads this position.
        }
        boolean full = batch.size() == ShareBatch.CAPACITY;
        (batch.isEmpty() ? free : filled).add(batch); // From here on, the owner may take the batch.
        return full;
    }

    private @Nullable ShareBatch takeFreeBatch() {
        ShareBatch batch = free.poll();
        if (batch == null && allocatedBatches < BATCHES) {
            allocatedBatches++;
            batch = new ShareBatch();
        }
        return batch;
    }

    /** Fills a batch. Shares read before an error are kept, and the error is thrown by the next call. */
    private void fill(ShareBatch batch, int limit) {
        try {
            JournalCursor current = cursor;
            if (current == null) {
                current = journal.readFrom(nextSequence);
                cursor = current;
            }
            while (batch.size() < limit && current.next()) {
                RecordView record = current.record();
                share.wrap(record);
                if (record.type() == RecordType.SHARE && !share.isUpstream()) {
                    batch.add(share);
                }
                nextSequence = record.sequence() + 1;
            }
        } catch (RuntimeException | Error e) {
            closeCursor();
            if (batch.isEmpty()) {
                throw e;
            }
        }
    }

    /**
     * Closes this buffer. The owner does not wait for a busy prefetch thread; that thread then closes the cursor
     * itself.
     */
    void close() {
        closed = true;
        release();
    }

    /** Closes the cursor unless another thread is reading. The next read reopens it. */
    void release() {
        if (lock.tryLock()) {
            try {
                closeCursor();
            } finally {
                lock.unlock();
            }
        }
    }

    private void closeCursor() {
        SafeClose.close(cursor);
        cursor = null;
    }
}
