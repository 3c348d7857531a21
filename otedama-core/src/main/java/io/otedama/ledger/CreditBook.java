package io.otedama.ledger;

import io.otedama.annotation.Internal;
import io.otedama.chain.Work;
import io.otedama.internal.IdTable;
import io.otedama.internal.IntColumn;
import io.otedama.internal.LongRows;
import java.util.Arrays;

/**
 * Credited work and shares per worker, and their total. Sums are unsigned 128-bit integers in plain arrays, so that a
 * credit allocates nothing. Not thread-safe.
 *
 * <p>Invariant: the sum over all workers equals the total; {@link #checkInvariant()} asserts it.
 */
@Internal
public final class CreditBook {
    private final IdTable rowByWorker = new IdTable();
    private final IntColumn workerIds = new IntColumn();
    private final WorkSums work = new WorkSums(); // Indexed by row.
    private final LongRows shares = new LongRows(1);
    private int rows;

    private long totalShares;

    public CreditBook() {}

    /** Adds work (unsigned 128 bit) to a worker. */
    public void credit(int workerId, long workHi, long workLo) {
        int row = row(workerId);
        work.add(row, workHi, workLo);
        shares.page(row)[shares.offset(row)]++;
        totalShares++;
    }

    public Work work(int workerId) {
        int row = rowByWorker.get(workerId);
        return row < 0 ? Work.ZERO : work.work(row);
    }

    public long shares(int workerId) {
        int row = rowByWorker.get(workerId);
        return row < 0 ? 0 : shares.get(row, 0);
    }

    public Work totalWork() {
        return work.totalWork();
    }

    public long totalShares() {
        return totalShares;
    }

    /** Returns the number of workers with credit. */
    public int size() {
        return rows;
    }

    /** Returns the ids of all workers with credit, in the order of their first share. */
    public int[] workers() {
        int[] ids = new int[rows];
        Arrays.setAll(ids, workerIds::get);
        return ids;
    }

    /**
     * Verifies the totals.
     *
     * @throws IllegalStateException if the workers' sums do not add up to the total
     */
    public void checkInvariant() {
        Work sum = Work.ZERO;
        long count = 0;
        for (int i = 0; i < rows; i++) {
            sum = sum.plus(work.work(i));
            count += shares.get(i, 0);
        }
        if (!sum.equals(totalWork()) || count != totalShares) {
            throw new IllegalStateException("credited " + sum + " in " + count + " shares, but the total is "
                    + totalWork() + " in " + totalShares);
        }
    }

    public void write(StateWriter out) {
        out.putInt(rows);
        for (int i = 0; i < rows; i++) {
            out.putInt(workerIds.get(i)).putWork(work.work(i)).putLong(shares.get(i, 0));
        }
    }

    /** Restores the state that {@link #write} saved. Call it on a new instance. */
    public void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            int row = row(in.getInt());
            work.add(row, in.getLong(), in.getLong());
            shares.set(row, 0, in.getLong());
            totalShares += shares.get(row, 0);
        }
    }

    private int row(int workerId) {
        int row = rowByWorker.get(workerId);
        if (row >= 0) {
            return row;
        }
        workerIds.set(rows, workerId);
        rowByWorker.put(workerId, rows);
        return rows++;
    }
}
