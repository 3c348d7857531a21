package io.otedama.accounting;

import io.otedama.ledger.StateReader;
import io.otedama.ledger.StateWriter;
import java.util.Arrays;

/**
 * The ranges of the journal during which no payout scheme was configured. Shares in them count for no scheme, and a
 * payout window skips them. Allocates nothing per share. Not thread-safe.
 */
final class PayoutPauses {
    /** First and last sequence of each, in the order of the journal. */
    private long[] edges = {};

    /** Where in the edges those begin that the books keep. A tail may still stand in front of an older one, and has to pass over it. */
    private int kept;

    /** Where the one that lasts began, 0 when there is none. */
    private long since;

    boolean isNow() {
        return since != 0;
    }

    void begin(long sequence) {
        since = since == 0 ? sequence : since;
    }

    /**
     * @param needed the first share that anybody may still ask about; what ended before is forgotten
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

    /** For {@link #after(long, int)}. */
    int kept() {
        return kept;
    }

    /** The sequence right behind the pause that a share is in; 0 when the share counts. */
    long after(long sequence) {
        return after(sequence, kept);
    }

    /** The same among all since {@link #kept()} said that. */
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
