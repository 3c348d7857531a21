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

    /** Limits the array to 4 MB, unless at least half of it is in use. */
    private static final int DENSE_IDS = 1 << 20;

    private final Int2IntHashMap sparse = new Int2IntHashMap(ABSENT);

    /** Holds each value plus one, so that its zeros are absent ids. */
    private final IntColumn dense = new IntColumn();

    private int denseLimit;
    private int size;

    public int get(int id) {
        int stored = dense.get(id);
        return stored != 0 ? stored - 1 : sparse.get(id);
    }

    public void put(int id, int value) {
        if (get(id) == ABSENT) {
            size++;
        }
        if (id < 0 || id >= Math.max(DENSE_IDS, 2L * size) || sparse.containsKey(id)) {
            sparse.put(id, value);
        } else {
            dense.set(id, value + 1);
            denseLimit = Math.max(denseLimit, id + 1);
        }
    }

    /** Returns the ids that have a value, in ascending order. */
    public int[] ids() {
        int[] ids = new int[size];
        int count = 0;
        for (int id = 0; id < denseLimit; id++) {
            if (dense.get(id) != 0) {
                ids[count++] = id;
            }
        }
        if (!sparse.isEmpty()) {
            for (int id : sparse.keySet()) {
                ids[count++] = id;
            }
            Arrays.sort(ids);
        }
        return ids;
    }

    /** Returns the number of ids that have a value. */
    public int size() {
        return size;
    }
}
