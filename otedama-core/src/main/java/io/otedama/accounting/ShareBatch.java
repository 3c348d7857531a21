package io.otedama.accounting;

import io.otedama.payout.CreditedShare;
import io.otedama.spi.ShareRecord;

/**
 * A reusable batch of shares in journal order, stored as primitive values. It belongs to one thread at a time.
 *
 * <pre>
 *   five longs per share:  sequence | work, upper half | work, lower half | time | worker id, bits (upper and lower 32)
 * </pre>
 *
 * <p>It stores worker ids rather than accounts, because only the ledger's thread may look up a worker's account.
 */
final class ShareBatch {
    /** The maximum number of shares in a batch. */
    static final int CAPACITY = 512;

    private static final int LONGS_PER_SHARE = 5;
    private static final long LOW_32_BITS = 0xFFFF_FFFFL;

    private final long[] values = new long[CAPACITY * LONGS_PER_SHARE];
    private int writeIndex;
    private int readIndex;

    void clear() {
        writeIndex = 0;
        readIndex = 0;
    }

    /** Returns whether every share has been consumed. */
    boolean isEmpty() {
        return readIndex == writeIndex;
    }

    /** Returns the number of shares not yet consumed. */
    int size() {
        return (writeIndex - readIndex) / LONGS_PER_SHARE;
    }

    void add(ShareRecord share) {
        values[writeIndex] = share.sequence();
        values[writeIndex + 1] = share.workHi();
        values[writeIndex + 2] = share.workLo();
        values[writeIndex + 3] = share.epochMillis();
        values[writeIndex + 4] = ((long) share.workerId() << Integer.SIZE) | (share.bits() & LOW_32_BITS);
        writeIndex += LONGS_PER_SHARE;
    }

    /** Moves the oldest share to {@code target}. */
    CreditedShare take(CreditedShare target, ShareOwners owners) {
        int offset = readIndex;
        readIndex += LONGS_PER_SHARE;
        long workerAndBits = values[offset + 4];
        int worker = (int) (workerAndBits >>> Integer.SIZE);
        return target.set(
                        values[offset],
                        owners.account(worker),
                        values[offset + 1],
                        values[offset + 2],
                        (int) workerAndBits,
                        0)
                .by(worker, values[offset + 3]);
    }
}
