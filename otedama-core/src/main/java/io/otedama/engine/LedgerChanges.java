package io.otedama.engine;

import io.otedama.accounting.Accounting;
import io.otedama.history.StoreProjection;
import io.otedama.internal.FutureResults;
import io.otedama.internal.LedgerThreads;
import io.otedama.internal.PoolClosedException;
import io.otedama.pipeline.BooksGate;
import io.otedama.spi.JournalSource;
import io.otedama.spi.RecordView;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the newest change to a pool's ledgers, so that queries and feeds can wait for it. A change is tracked before its
 * event is published. Shares and jobs are not tracked, so a reader usually has nothing to wait for. Thread-safe.
 */
@SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
public final class LedgerChanges {
    /** The records on their way to the journal, of which the ring buffer limits the number. */
    private final Set<CompletableFuture<?>> inFlight = ConcurrentHashMap.newKeySet();

    private final AtomicLong newest = new AtomicLong();
    private volatile boolean isClosed;

    LedgerChanges() {}

    /** Returns a gate whose records are tracked, and which rejects every call after {@link #close}. */
    BooksGate track(BooksGate gate) {
        return new TrackedGate(gate);
    }

    void onDurable(long sequence) {
        newest.accumulateAndGet(sequence, Math::max);
    }

    /**
     * Waits for the changes so far to be durable, and returns the sequence of the last one. While the journal is stalled,
     * which health reports, each change is waited for only once.
     *
     * @return 0 if waiting cannot help: the pool is closed, or the caller would wait for its own thread
     */
    public long awaitDurable() {
        if (isClosed || LedgerThreads.isCurrent()) {
            return 0;
        }
        if (!inFlight.isEmpty()) {
            List<CompletableFuture<?>> awaited = List.copyOf(inFlight);
            try {
                CompletableFuture.allOf(awaited.toArray(CompletableFuture<?>[]::new))
                        .get(FutureResults.DEFAULT_TIMEOUT_MS, TimeUnit.MILLISECONDS);
            } catch (ExecutionException | TimeoutException notJournaled) {
                awaited.forEach(inFlight::remove);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        return newest.get();
    }

    /** Throws {@link PoolClosedException} once the pool has shut down. */
    public void requireOpen() {
        if (isClosed) {
            throw new PoolClosedException();
        }
    }

    /** Call after the pool's own components have stopped, because they do not expect a {@link PoolClosedException}. */
    void close() {
        isClosed = true;
    }

    private final class TrackedGate implements BooksGate {
        private final BooksGate delegate;

        TrackedGate(BooksGate delegate) {
            this.delegate = delegate;
        }

        @Override
        public CompletableFuture<Long> publish(RecordView record) {
            if (isClosed) {
                return CompletableFuture.failedFuture(new PoolClosedException());
            }
            CompletableFuture<Long> recorded = delegate.publish(record);
            if (!StoreProjection.isRoutine(record.type())) {
                CompletableFuture<?> tracked = recorded.thenAccept(LedgerChanges.this::onDurable);
                inFlight.add(tracked);
                var unused = tracked.whenComplete((done, failure) -> inFlight.remove(tracked));
            }
            return recorded;
        }

        @Override
        public <T extends @Nullable Object> CompletableFuture<T> query(Function<Accounting, T> query) {
            return isClosed ? CompletableFuture.failedFuture(new PoolClosedException()) : delegate.query(query);
        }

        @Override
        public <T extends @Nullable Object> T ask(Function<Accounting, T> query) {
            requireOpen();
            return delegate.ask(query);
        }

        @Override
        public JournalSource journal() {
            return delegate.journal();
        }

        @Override
        public boolean isPoolClosed() {
            return isClosed;
        }
    }
}
