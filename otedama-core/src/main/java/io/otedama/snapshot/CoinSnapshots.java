package io.otedama.snapshot;

import io.otedama.annotation.Internal;
import io.otedama.error.LedgerStoreException;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import java.util.List;

/** A read-only view of the pool's snapshots as the snapshots of one merge-mined coin. */
@Internal
public final class CoinSnapshots implements LedgerStore {
    private final LedgerStore pool;
    private final String chain;

    /**
     * @param pool used and not closed
     */
    public CoinSnapshots(LedgerStore pool, String chain) {
        this.pool = pool;
        this.chain = chain;
    }

    /**
     * Whether the pool has a valid snapshot from before this coin was added, in which case the journal holds the
     * coin's whole history.
     */
    public boolean areYounger() {
        List<Long> all = pool.sequences();
        return withCoin(all) < all.size();
    }

    /** How many of them, the newest first, are not from before this coin. There may be thousands: few are read. */
    private int withCoin(List<Long> newestFirst) {
        int from = 0;
        int to = newestFirst.size();
        while (from < to) {
            int middle = (from + to) / 2;
            if (isBefore(newestFirst.get(middle))) {
                to = middle;
            } else {
                from = middle + 1;
            }
        }
        return from;
    }

    private boolean isBefore(long sequence) {
        try {
            return pool.load(sequence).of(chain).isEmpty();
        } catch (LedgerStoreException e) {
            return false; // damaged: it may have had them
        }
    }

    @Override
    public List<Long> sequences() {
        List<Long> all = pool.sequences();
        return all.subList(0, withCoin(all));
    }

    @Override
    public LedgerSnapshot load(long sequence) {
        return pool.load(sequence)
                .of(chain)
                .orElseThrow(() -> new LedgerStoreException(
                        "the snapshot of record " + sequence + " in " + pool + " has no ledger for " + chain));
    }

    @Override
    public void save(LedgerSnapshot snapshot) {
        throw new UnsupportedOperationException(
                "snapshots of " + chain + " are read-only, because they are part of the pool's snapshots");
    }

    @Override
    public void delete(long sequence) {
        throw new UnsupportedOperationException(
                "snapshots of " + chain + " are read-only, because they are part of the pool's snapshots");
    }

    /** The pool's store stays open. */
    @Override
    public void close() {}

    @Override
    public String toString() {
        return pool.toString();
    }
}
