package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.Arrays;

/**
 * The ranges of the journal during which no payout scheme was configured. Shares in them count for no scheme, and a
 * payout window skips them. Allocates nothing per share. Not thread-safe.
 */
final class PayoutPauses {
    /** The first and last sequence of each pause, in journal order. */
    private long[] edges = {};

    /**
     * The index in {@code edges} of the first pause that the snapshot retains. A window's tail may still be before an
     * older pause and must skip it.
     */
    private int firstRetained;

    /** The sequence at which the current pause started, or 0 if there is none. */
    private long pausedSince;

    boolean isPaused() {
        return pausedSince != 0;
    }

    void start(long sequence) {
        pausedSince = pausedSince == 0 ? sequence : pausedSince;
    }

    /**
     * Ends the current pause.
     *
     * @param firstNeeded the first share that may still be queried; pauses that ended before it are no longer retained
     */
    void end(long sequence, long firstNeeded) {
        if (pausedSince != 0) {
            edges = Arrays.copyOf(edges, edges.length + 2);
            edges[edges.length - 2] = pausedSince;
            edges[edges.length - 1] = sequence;
        }
        while (firstRetained < edges.length && (edges[firstRetained + 1] < firstNeeded || sequence <= firstNeeded)) {
            firstRetained += 2;
        }
        pausedSince = 0;
    }

    /** Returns the index of the first retained pause, for use with {@link #endOfPause(long, int)}. */
    int firstRetained() {
        return firstRetained;
    }

    /** Returns the first sequence after the pause that contains a share, or 0 if the share is not in a pause. */
    long endOfPause(long sequence) {
        return endOfPause(sequence, firstRetained);
    }

    /** Like {@link #endOfPause(long)}, but searches all pauses from an index that {@link #firstRetained()} returned earlier. */
    long endOfPause(long sequence, int first) {
        for (int i = edges.length - 2; i >= first && sequence <= edges[i + 1]; i -= 2) {
            if (sequence >= edges[i]) {
                return edges[i + 1] + 1;
            }
        }
        return 0;
    }

    void write(StateWriter out) {
        out.putLong(pausedSince).putInt(edges.length - firstRetained);
        for (int i = firstRetained; i < edges.length; i++) {
            out.putLong(edges[i]);
        }
    }

    void read(StateReader in) {
        pausedSince = in.getLong();
        edges = in.getList(in::getLong).stream().mapToLong(Long::longValue).toArray();
    }
}
