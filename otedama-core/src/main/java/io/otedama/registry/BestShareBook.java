package io.otedama.registry;

import io.otedama.chain.Difficulty;
import io.otedama.internal.IdTable;
import io.otedama.internal.LongRows;
import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import io.otedama.spi.BestShareRecord;
import io.otedama.spi.RecordView;
import java.math.BigDecimal;
import java.util.List;

/**
 * Tracks the highest-difficulty shares of each worker. They are part of the ledger state, so snapshots keep them after
 * old journal records are deleted. Not thread-safe.
 */
public final class BestShareBook {
    // The first columns of a worker's two shares. Each has its difficulty, and then its time.
    private static final int EVER = 0;
    private static final int LATEST = 2;
    private static final int WIDTH = 4;

    private final IdTable rowByWorker = new IdTable();

    /** A difficulty has at most 15 digits, which leaves the lowest byte of its column for the scale. */
    private final LongRows rows = new LongRows(WIDTH);

    private final BestShareRecord record = new BestShareRecord();

    /** One best share, with the values of its journal record. */
    public record Share(Difficulty difficulty, long epochMillis) {
        private static Share read(StateReader in) {
            return new Share(Difficulty.of(BigDecimal.valueOf(in.getLong(), in.getInt())), in.getLong());
        }
    }

    void add(RecordView view) {
        record.wrap(view);
        Share newest = new Share(record.difficulty(), record.epochMillis());
        List<Share> previous = of(record.workerId());
        boolean isBest = previous.isEmpty() || newest.difficulty.compareTo(previous.get(0).difficulty) > 0;
        put(record.workerId(), isBest ? newest : previous.get(0), newest);
    }

    private void put(int workerId, Share ever, Share latest) {
        if (rowByWorker.get(workerId) == IdTable.ABSENT) {
            rowByWorker.put(workerId, rowByWorker.size());
        }
        set(rowByWorker.get(workerId), EVER, ever);
        set(rowByWorker.get(workerId), LATEST, latest);
    }

    private void set(int row, int column, Share share) {
        rows.set(row, column, share.difficulty.unscaled() << Byte.SIZE | (share.difficulty.scale() & 0xff));
        rows.set(row, column + 1, share.epochMillis);
    }

    private Share get(int row, int column) {
        long packed = rows.get(row, column);
        return new Share(
                Difficulty.of(BigDecimal.valueOf(packed >> Byte.SIZE, (byte) packed)), rows.get(row, column + 1));
    }

    /**
     * Returns the worker's best share ever, followed by the best share of the last day that had one; empty before the
     * first share.
     */
    public List<Share> of(int workerId) {
        int row = rowByWorker.get(workerId);
        return row == IdTable.ABSENT ? List.of() : List.of(get(row, EVER), get(row, LATEST));
    }

    public void write(StateWriter out) {
        out.putInt(rowByWorker.size());
        for (int id : rowByWorker.ids()) {
            out.putInt(id);
            write(out, rowByWorker.get(id), EVER);
            write(out, rowByWorker.get(id), LATEST);
        }
    }

    private void write(StateWriter out, int row, int column) {
        long packed = rows.get(row, column);
        out.putLong(packed >> Byte.SIZE).putInt((byte) packed).putLong(rows.get(row, column + 1));
    }

    public void read(StateReader in) {
        for (int i = in.getInt(); i > 0; i--) {
            put(in.getInt(), Share.read(in), Share.read(in));
        }
    }
}
