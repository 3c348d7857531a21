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
    private final LedgerStore host;

    public HostLedgerStore(LedgerStore host) {
        this.host = host;
    }

    @Override
    public void save(LedgerSnapshot snapshot) {
        run(() -> host.save(snapshot));
    }

    @Override
    public List<Long> sequences() {
        return ask(host::sequences);
    }

    @Override
    public LedgerSnapshot load(long sequence) {
        return ask(() -> host.load(sequence));
    }

    @Override
    public void delete(long sequence) {
        run(() -> host.delete(sequence));
    }

    @Override
    public void close() {
        host.close();
    }

    private void run(Runnable call) {
        boolean unused = ask(() -> {
            call.run();
            return true;
        });
    }

    private synchronized <T> T ask(Supplier<T> call) {
        try {
            return call.get();
        } catch (LedgerStoreException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new LedgerStoreException("the ledger store failed: " + e, e);
        }
    }

    @Override
    public String toString() {
        return host.toString();
    }
}
