package io.otedama.registry;

import io.otedama.internal.IdTable;
import io.otedama.internal.IntColumn;
import io.otedama.internal.LongRows;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.Arrays;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * The evidence for block withholding: how many blocks were expected from a worker's or an account's shares between those that it
 * found. It takes years to collect, and so is part of the ledger's state. Not thread-safe; only a block or a new id allocates.
 */
public final class BlockGaps {
    private static final int FRACTION_BITS = 52;

    /** The unit of a gap. A gap stops growing at 2,048 blocks. */
    public static final long ONE_BLOCK = 1L << FRACTION_BITS;

    /** Older gaps are dropped. Withholding a quarter of all blocks is detected after about 230 found ones. */
    static final int MAX_CLOSED = 512;

    private static final int MANTISSA_BITS = 23;
    private static final int WORK_BITS = Long.SIZE - 1 - MANTISSA_BITS;
    private static final int HASH_BITS = 256;

    private static final long[] NONE = {};

    private final IdTable rowById = new IdTable();
    private final IntColumn ids = new IntColumn();
    private final LongRows open = new LongRows(1);

    /** By row, for the few that have found a block. */
    private final Int2ObjectHashMap<long[]> closed = new Int2ObjectHashMap<>();

    private int rows;

    /** Returns the probability that a share is a block, work * target / 2^256, in units of {@link #ONE_BLOCK}. */
    static long probability(long workHi, long workLo, int networkBits) {
        int zeros = Long.numberOfLeadingZeros(workHi == 0 ? workLo : workHi);
        long leading = workHi == 0 ? workLo << zeros : (workHi << zeros) | (workLo >>> 1 >>> (Long.SIZE - 1 - zeros));
        int workLength = (workHi == 0 ? Long.SIZE : 2 * Long.SIZE) - zeros;
        long product = (leading >>> (Long.SIZE - WORK_BITS)) * (networkBits & ((1 << MANTISSA_BITS) - 1));
        int shift = workLength - WORK_BITS + Byte.SIZE * ((networkBits >>> 24) - 3) - HASH_BITS + FRACTION_BITS;
        if (product == 0 || shift <= -Long.SIZE) {
            return 0;
        }
        if (Long.SIZE - Long.numberOfLeadingZeros(product) + shift > FRACTION_BITS) {
            return ONE_BLOCK;
        }
        return shift < 0 ? product >>> -shift : product << shift;
    }

    void add(int id, long probability, boolean isBlock) {
        int row = row(id);
        long[] page = open.page(row);
        int at = open.offset(row);
        page[at] += Math.min(probability, Long.MAX_VALUE - page[at]);
        if (isBlock) {
            long[] gaps = of(id);
            closed.put(row, gaps.length > MAX_CLOSED ? Arrays.copyOfRange(gaps, 1, gaps.length) : gaps);
            page[at] = 0;
        }
    }

    /** Returns the gaps, oldest first. A block has ended each but the last. Empty before the first share. */
    public long[] of(int id) {
        int row = id < 0 ? IdTable.ABSENT : rowById.get(id);
        if (row == IdTable.ABSENT) {
            return NONE;
        }
        long[] gaps = Arrays.copyOf(closed(row), closed(row).length + 1);
        gaps[gaps.length - 1] = open.get(row, 0);
        return gaps;
    }

    private long[] closed(int row) {
        return closed.getOrDefault(row, NONE);
    }

    private int row(int id) {
        int row = rowById.get(id);
        if (row != IdTable.ABSENT) {
            return row;
        }
        ids.set(rows, id);
        rowById.put(id, rows);
        return rows++;
    }

    public void write(StateWriter out) {
        out.putInt(rows);
        for (int row = 0; row < rows; row++) {
            out.putInt(ids.get(row)).putInt(closed(row).length);
            for (long gap : closed(row)) {
                out.putLong(gap);
            }
            out.putLong(open.get(row, 0));
        }
    }

    public void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            int id = in.getInt();
            for (int blocks = in.getInt(); blocks > 0; blocks--) {
                add(id, in.getLong(), true);
            }
            add(id, in.getLong(), false);
        }
    }
}
