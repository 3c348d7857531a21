package io.otedama.ledger;

import io.otedama.annotation.Internal;
import io.otedama.chain.Work;
import io.otedama.internal.IdTable;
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
    private int[] workerIds = new int[64];
    private final WorkSums work = new WorkSums(); // Indexed by row.
    private long[] shares = new long[64];
    private int rows;

    private long totalShares;

    public CreditBook() {}

    /** Adds work (unsigned 128 bit) to a worker. */
    public void credit(int workerId, long workHi, long workLo) {
        int row = row(workerId);
        work.add(row, workHi, workLo);
        shares[row]++;
        totalShares++;
    }

    public Work work(int workerId) {
        int row = rowByWorker.get(workerId);
        return row < 0 ? Work.ZERO : work.work(row);
    }

    public long shares(int workerId) {
        int row = rowByWorker.get(workerId);
        return row < 0 ? 0 : shares[row];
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
        return Arrays.copyOf(workerIds, rows);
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
            count += shares[i];
        }
        if (!sum.equals(totalWork()) || count != totalShares) {
            throw new IllegalStateException("credited " + sum + " in " + count + " shares, but the total is "
                    + totalWork() + " in " + totalShares);
        }
    }

    public void write(StateWriter out) {
        out.putInt(rows);
        for (int i = 0; i < rows; i++) {
            out.putInt(workerIds[i]).putWork(work.work(i)).putLong(shares[i]);
        }
    }

    /** Restores the state that {@link #write} saved. Call it on a new instance. */
    public void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            int row = row(in.getInt());
            work.add(row, in.getLong(), in.getLong());
            shares[row] = in.getLong();
            totalShares += shares[row];
        }
    }

    private int row(int workerId) {
        int row = rowByWorker.get(workerId);
        if (row >= 0) {
            return row;
        }
        if (rows == workerIds.length) {
            workerIds = Arrays.copyOf(workerIds, rows * 2);

            shares = Arrays.copyOf(shares, rows * 2);
        }
        workerIds[rows] = workerId;
        rowByWorker.put(workerId, rows);
        return rows++;
    }
}
