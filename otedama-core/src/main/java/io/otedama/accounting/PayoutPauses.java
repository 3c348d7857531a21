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
    private int kept;

    /** The sequence at which the current pause started, or 0 if there is none. */
    private long since;

    boolean isNow() {
        return since != 0;
    }

    void begin(long sequence) {
        since = since == 0 ? sequence : since;
    }

    /**
     * Ends the current pause.
     *
     * @param needed the first share that may still be queried; pauses that ended before it are no longer retained
     */
    void end(long sequence, long needed) {
        if (since != 0) {
            edges = Arrays.copyOf(edges, edges.length + 2);
            edges[edges.length - 2] = since;
            edges[edges.length - 1] = sequence;
        }
        while (kept < edges.length && (edges[kept + 1] < needed || sequence <= needed)) {
            kept += 2;
        }
        since = 0;
    }

    /** Returns the index of the first retained pause, for use with {@link #after(long, int)}. */
    int kept() {
        return kept;
    }

    /** Returns the first sequence after the pause that contains a share, or 0 if the share is not in a pause. */
    long after(long sequence) {
        return after(sequence, kept);
    }

    /** Like {@link #after(long)}, but searches all pauses from an index that {@link #kept()} returned earlier. */
    long after(long sequence, int first) {
        for (int i = edges.length - 2; i >= first && sequence <= edges[i + 1]; i -= 2) {
            if (sequence >= edges[i]) {
                return edges[i + 1] + 1;
            }
        }
        return 0;
    }

    void write(StateWriter out) {
        out.putLong(since).putInt(edges.length - kept);
        for (int i = kept; i < edges.length; i++) {
            out.putLong(edges[i]);
        }
    }

    void read(StateReader in) {
        since = in.getLong();
        edges = in.getList(in::getLong).stream().mapToLong(Long::longValue).toArray();
    }
}
