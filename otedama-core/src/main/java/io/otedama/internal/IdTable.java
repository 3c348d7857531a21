package io.otedama.internal;

import java.util.Arrays;
import org.agrona.collections.Int2IntHashMap;

/**
 * Maps ids that are mostly assigned in sequence to non-negative numbers. With 200,000 workers, its array stays in a CPU
 * cache that a hash table would overflow. Not thread-safe.
 */
public final class IdTable {
    /** The value of an id that has none. */
    public static final int ABSENT = -1;

    /** Limits the array to 4 MB. */
    private static final int DENSE_IDS = 1 << 20;

    private final Int2IntHashMap sparse = new Int2IntHashMap(ABSENT);
    private int[] dense = new int[0];

    public int get(int id) {
        return id >= 0 && id < dense.length ? dense[id] : sparse.get(id);
    }

    public void put(int id, int value) {
        if (id < 0 || id >= DENSE_IDS) {
            sparse.put(id, value);
            return;
        }
        int length = dense.length;
        if (id >= length) {
            dense = Arrays.copyOf(dense, Math.max(64, 2 * Integer.highestOneBit(id)));
            Arrays.fill(dense, length, dense.length, ABSENT);
        }
        dense[id] = value;
    }
}
