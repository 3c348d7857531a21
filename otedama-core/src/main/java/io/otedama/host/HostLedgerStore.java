package io.otedama.host;

import io.otedama.error.LedgerStoreException;
import io.otedama.spi.LedgerSnapshot;
import io.otedama.spi.LedgerStore;
import java.util.List;
import java.util.function.Supplier;

/**
 * Wraps the application's ledger snapshot store. It serialises calls and converts any exception to {@link
 * LedgerStoreException}, so that a store failure is not mistaken for a ledger error. Thread-safe.
 */
public final class HostLedgerStore implements LedgerStore {
    private final LedgerStore delegate;

    public HostLedgerStore(LedgerStore delegate) {
        this.delegate = delegate;
    }

    @Override
    public void save(LedgerSnapshot snapshot) {
        run(() -> delegate.save(snapshot));
    }

    @Override
    public List<Long> sequences() {
        return call(delegate::sequences);
    }

    @Override
    public LedgerSnapshot load(long sequence) {
        return call(() -> delegate.load(sequence));
    }

    @Override
    public void delete(long sequence) {
        run(() -> delegate.delete(sequence));
    }

    @Override
    public void close() {
        delegate.close();
    }

    private void run(Runnable operation) {
        boolean unused = call(() -> {
            operation.run();
            return true;
        });
    }

    private synchronized <T> T call(Supplier<T> operation) {
        try {
            return operation.get();
        } catch (LedgerStoreException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new LedgerStoreException("the ledger store failed: " + e, e);
        }
    }

    @Override
    public String toString() {
        return delegate.toString();
    }
}
