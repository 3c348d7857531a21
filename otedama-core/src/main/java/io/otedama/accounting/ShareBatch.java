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

    private static final int LONGS = 5;
    private static final long LOWER = 0xFFFF_FFFFL;

    private final long[] values = new long[CAPACITY * LONGS];
    private int filled;
    private int taken;

    void clear() {
        filled = 0;
        taken = 0;
    }

    /** Returns whether every share has been consumed. */
    boolean isEmpty() {
        return taken == filled;
    }

    /** Returns the number of shares not yet consumed. */
    int size() {
        return (filled - taken) / LONGS;
    }

    void add(ShareRecord share) {
        values[filled] = share.sequence();
        values[filled + 1] = share.workHi();
        values[filled + 2] = share.workLo();
        values[filled + 3] = share.epochMillis();
        values[filled + 4] = ((long) share.workerId() << Integer.SIZE) | (share.bits() & LOWER);
        filled += LONGS;
    }

    /** Moves the oldest share to {@code target}. */
    CreditedShare take(CreditedShare target, ShareOwners owners) {
        int at = taken;
        taken += LONGS;
        long last = values[at + 4];
        int worker = (int) (last >>> Integer.SIZE);
        return target.set(values[at], owners.account(worker), values[at + 1], values[at + 2], (int) last, 0)
                .by(worker, values[at + 3]);
    }
}
