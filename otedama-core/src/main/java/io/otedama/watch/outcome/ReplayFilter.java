package io.otedama.watch.outcome;

import io.otedama.internal.LittleEndian;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Remembers rejected shares, which the pipeline's duplicate filter does not see, so that a miner cannot pass off one
 * share as a large amount of lost work. It is a bit set with one bit per hash: as it fills, it mistakes new shares for
 * repeats, and never the reverse. Thread-safe; allocates nothing per share.
 */
final class ReplayFilter {
    /** 256 KiB. */
    private static final int BITS = 1 << 21;

    private final AtomicLongArray words = new AtomicLongArray(BITS / Long.SIZE);
    private volatile boolean isEmpty = true;

    /** Returns true if no share with this header hash was added since the last {@link #clear}. */
    boolean add(byte[] headerHash) {
        if (isEmpty) {
            isEmpty = false;
        }
        int index = (int) LittleEndian.INTS.get(headerHash, 0) & (BITS - 1);
        long bit = 1L << (index % Long.SIZE);
        return (words.getAndAccumulate(index / Long.SIZE, bit, (word, added) -> word | added) & bit) == 0;
    }

    void clear() {
        if (isEmpty) {
            return;
        }
        isEmpty = true;
        for (int i = 0; i < words.length(); i++) {
            words.lazySet(i, 0);
        }
    }
}
