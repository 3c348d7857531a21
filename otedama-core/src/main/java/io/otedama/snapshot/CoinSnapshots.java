package io.otedama.snapshot;

import io.otedama.annotation.Internal;
import io.otedama.error.LedgerStoreException;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import java.util.List;

/** A read-only view of the pool's snapshots as the snapshots of one merge-mined coin. */
@Internal
public final class CoinSnapshots implements LedgerStore {
    private final LedgerStore poolStore;
    private final String chain;

    /**
     * Creates a view for one chain.
     *
     * @param poolStore the pool's snapshot store, which this view does not close
     */
    public CoinSnapshots(LedgerStore poolStore, String chain) {
        this.poolStore = poolStore;
        this.chain = chain;
    }

    /** Returns whether the pool has a valid snapshot from before this coin was added. */
    public boolean areYounger() {
        return lastWithoutCoin() > 0;
    }

    /** Returns the sequence of the newest valid snapshot from before this coin was added; 0 if there is none. */
    long lastWithoutCoin() {
        List<Long> all = poolStore.sequences();
        int withCoin = countWithCoin(all);
        return withCoin < all.size() ? all.get(withCoin) : 0;
    }

    /**
     * Returns how many of the newest snapshots do not predate this coin. Uses binary search, because there may be
     * thousands.
     */
    private int countWithCoin(List<Long> newestFirst) {
        int from = 0;
        int to = newestFirst.size();
        while (from < to) {
            int middle = (from + to) / 2;
            if (predatesCoin(newestFirst.get(middle))) {
                to = middle;
            } else {
                from = middle + 1;
            }
        }
        return from;
    }

    private boolean predatesCoin(long sequence) {
        try {
            return poolStore.load(sequence).of(chain).isEmpty();
        } catch (LedgerStoreException e) {
            return false; // A damaged snapshot may have included the coin.
        }
    }

    @Override
    public List<Long> sequences() {
        List<Long> all = poolStore.sequences();
        return all.subList(0, countWithCoin(all));
    }

    @Override
    public LedgerSnapshot load(long sequence) {
        return poolStore
                .load(sequence)
                .of(chain)
                .orElseThrow(() -> new LedgerStoreException(
                        "the snapshot of record " + sequence + " in " + poolStore + " has no ledger for " + chain));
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

    /** Does nothing; the pool's store stays open. */
    @Override
    public void close() {}

    @Override
    public String toString() {
        return poolStore.toString();
    }
}
