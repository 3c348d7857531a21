package io.otedama.testkit;

import io.otedama.error.LedgerStoreException;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** An in-memory snapshot store that can corrupt snapshots or fail on demand. Thread-safe. */
public class InMemoryLedgerStore implements LedgerStore {
    /** The snapshots by sequence. To simulate reopening, pass the same map to a new store. */
    public final Map<Long, LedgerSnapshot> snapshots;

    /** Every call fails while this is true. */
    public volatile boolean failing;

    private volatile boolean closed;

    public InMemoryLedgerStore() {
        this(new ConcurrentSkipListMap<>());
    }

    public InMemoryLedgerStore(Map<Long, LedgerSnapshot> snapshots) {
        this.snapshots = snapshots;
    }

    /** Corrupts one byte of a stored snapshot's state. */
    public void damage(long sequence) {
        LedgerSnapshot intact = Objects.requireNonNull(snapshots.get(sequence));
        byte[] state = intact.state().clone();
        state[state.length / 2] ^= 1;
        snapshots.put(sequence, withState(intact, state));
    }

    private static LedgerSnapshot withState(LedgerSnapshot snapshot, byte[] state) {
        return new LedgerSnapshot(
                snapshot.sequence(),
                snapshot.format(),
                snapshot.poolName(),
                snapshot.genesis(),
                snapshot.digest(),
                snapshot.replayFrom(),
                snapshot.retainFrom(),
                state,
                snapshot.coins());
    }

    public boolean isClosed() {
        return closed;
    }

    private void checkUsable() {
        if (closed) {
            throw new LedgerStoreException("the ledger store is closed");
        }
        if (failing) {
            throw new LedgerStoreException("the ledger store fails as told");
        }
    }

    @Override
    public void save(LedgerSnapshot snapshot) {
        checkUsable();
        snapshots.put(snapshot.sequence(), withState(snapshot, snapshot.state().clone()));
    }

    @Override
    public List<Long> sequences() {
        checkUsable();
        return List.copyOf(new TreeMap<>(snapshots).descendingKeySet());
    }

    @Override
    public LedgerSnapshot load(long sequence) {
        checkUsable();
        LedgerSnapshot found = snapshots.get(sequence);
        if (found == null) {
            throw new LedgerStoreException("there is no snapshot of record " + sequence);
        }
        if (!found.isIntact()) {
            throw new LedgerStoreException("the snapshot of record " + sequence + " is damaged");
        }
        return withState(found, found.state().clone());
    }

    @Override
    public void delete(long sequence) {
        checkUsable();
        snapshots.remove(sequence);
    }

    @Override
    public void close() {
        closed = true;
    }
}
