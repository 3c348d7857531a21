package io.otedama.history;

import io.otedama.error.JournalException;
import io.otedama.error.StoreException;
import io.otedama.health.HealthCode;
import io.otedama.internal.BackgroundPause;
import io.otedama.internal.FutureResults;
import io.otedama.internal.LedgerThreads;
import io.otedama.internal.Log;
import io.otedama.internal.SafeClose;
import io.otedama.internal.StoreFailure;
import io.otedama.internal.Threads;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.JournalCursor;
import io.otedama.spi.JournalSource;
import io.otedama.spi.QueryStore;
import io.otedama.spi.StoreBatch;
import io.otedama.spi.StorePosition;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link QueryStore} up to date with a journal, on its own thread. It reads only durable records and shares no
 * state with the pool, so a store that is locked, slow or down makes query results stale but never delays a share.
 *
 * <pre>
 *   journal --cursor--> its own ledger --rows--> batch --one transaction--> store
 *                                                  ^ retried until the store accepts it
 * </pre>
 *
 * <p>At start-up it resumes from the state that it saved in the store, at most an hour old, or else from the journal's
 * first record. If the store's last record is not in this journal, or an older version left rows out, it rebuilds
 * the store. It needs the journal from
 * {@link #retainFrom} on, and closes neither journal nor store. Thread-safe.
 *
 * <p>A change to the ledger is written as soon as it is read. Shares only change totals, which wait for their turn in
 * the {@link WriteSchedule}. In a running pool it {@linkplain #useNotifications sleeps} in between.
 */
public final class StoreFollower implements AutoCloseable {
    /** A transaction ends at this number of records and rows, not counting shares that add to the same total. */
    public static final int MAX_BATCH_RECORDS = 65_536;

    /** The maximum number of records in one transaction, including all shares. */
    static final int MAX_BATCH_SEQUENCES = 1 << 20;

    private static final Log LOG = Log.of(StoreFollower.class);
    private static final String NAME = "store";
    private static final long MAX_RETRY_MS = 10_000;
    private static final long LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long CLOSE_WAIT_MS = 10_000;
    private static final int PROGRESS_RECORDS = 64;

    /** The number of records after which the resume state is saved again; a restart replays at most about this many. */
    private static final long SAVE_INTERVAL_RECORDS = 1_000_000;

    private static final long SAVE_INTERVAL_NS = TimeUnit.HOURS.toNanos(1);

    private final JournalSource journal;
    private final QueryStore store;
    private final LongSupplier limit;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final StoreProgress storeProgress = new StoreProgress();
    private final Thread thread;
    private volatile ComponentHealth health = ComponentHealth.up(NAME, "not started");

    private @Nullable StoreProjection projection;
    private @Nullable JournalCursor cursor;
    private volatile BackgroundPause backgroundPause = new BackgroundPause(() -> {});
    private volatile long retainFrom = 1;
    private long savedSequence;
    private long savedNanos = System.nanoTime();
    private @Nullable StoreBatch pending;
    private boolean isNotified;
    private boolean reachedEnd;
    private boolean logged;
    private long loggedNanos;

    public StoreFollower(JournalSource journal, QueryStore store) {
        this(journal, store, () -> Long.MAX_VALUE);
    }

    /** @param limit supplies the last record that the store may have */
    public StoreFollower(JournalSource journal, QueryStore store, LongSupplier limit) {
        this.limit = limit;
        this.journal = journal;
        this.store = store;
        store.belongTo(journal);
        this.thread = LedgerThreads.named("otedama-store").newThread(this::follow);
    }

    /**
     * Makes the follower sleep until share totals are due, instead of polling the journal. Call before {@link #start}.
     *
     * @return must receive the sequence of every durable record that is not a share
     */
    public LongConsumer useNotifications() {
        isNotified = true;
        return storeProgress::onRecord;
    }

    /** Starts following the journal and returns immediately. */
    public void start(BackgroundPause backgroundPause) {
        this.backgroundPause = backgroundPause;
        thread.start();
    }

    /** Updates the store to the current end of the journal, on the caller's thread. */
    public void catchUp(LongConsumer progress) {
        catchUp(true, progress);
    }

    /** @param includeShareTotals false to keep a batch in memory while it has only shares, and room for more */
    void catchUp(boolean includeShareTotals, LongConsumer progress) {
        catchUpWhile(() -> stop.getCount() > 0, includeShareTotals, progress);
    }

    private void catchUpWhile(BooleanSupplier condition, boolean includeShareTotals, LongConsumer progress) {
        // A busy pool appends shares during every transaction, so this stops when it has reached the end once.
        boolean isDone = false;
        while (!isDone && condition.getAsBoolean()) {
            StoreBatch applied;
            synchronized (this) {
                reachedEnd = false;
                applied = step(includeShareTotals);
                isDone = applied == null || reachedEnd;
            }
            if (applied != null) {
                progress.accept(applied.position().sequence());
            }
        }
    }

    /** Clears the store and rebuilds it, on the caller's thread. */
    public void rebuild(LongConsumer progress) {
        requireCompleteJournal(journal);
        store.clear();
        catchUp(progress);
    }

    static void requireCompleteJournal(JournalSource journal) {
        if (journal.firstSequence() != 1) {
            throw new JournalException("the journal begins at record " + journal.firstSequence()
                    + ", so the query store cannot be rebuilt. Restore the store or the older segments from a"
                    + " backup");
        }
    }

    /**
     * Returns the store's health. It includes the last applied sequence, for comparison with the journal's last durable
     * record.
     */
    public ComponentHealth health() {
        return health(FutureResults.DEFAULT_TIMEOUT_MS);
    }

    ComponentHealth health(long stallMs) {
        ComponentHealth current = health;
        if (current.status() == ComponentHealth.Status.UP) {
            if (storeProgress.isOverdue()) {
                current = catchingUp("query results are stale: a query has timed out waiting for the store");
            } else if (storeProgress.isStalled(stallMs)) {
                current = catchingUp("query results are stale: the store's database or disk is slow or not responding");
            }
        }
        return current.with("appliedSequence", storeProgress.applied());
    }

    /** Waits until the store has a durable record. If it returns without that record, {@link #health} says why. */
    public void await(long sequence) {
        if (storeProgress.isWorthAwaiting(sequence) && sequence > limit.getAsLong()) {
            var unused = journal.backup().backUp(); // The store may not be ahead of the backup.
        }
        try {
            storeProgress.await(sequence, FutureResults.DEFAULT_TIMEOUT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void follow() {
        WriteSchedule schedule = new WriteSchedule(System.nanoTime());
        long waitMillis = schedule.pollMillis(System.nanoTime());
        long idleMillis;
        boolean isInSync = false;
        try {
            do {
                // A store that is starting or has failed is reported as healthy only once it has everything.
                boolean includeShareTotals =
                        schedule.takeTurn(System.nanoTime()) || !isInSync || storeProgress.isAwaited();
                storeProgress.beforeAttempt(limit.getAsLong());
                isInSync = tryCatchUp(includeShareTotals);
                storeProgress.onAttempt(isInSync);
                waitMillis = isInSync ? schedule.pollMillis(System.nanoTime()) : Math.min(MAX_RETRY_MS, waitMillis * 2);
                idleMillis = isInSync && isNotified ? schedule.millisUntilTurn(System.nanoTime()) : waitMillis;
            } while (storeProgress.pause(waitMillis, idleMillis));
            finish();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Applies the journal's last records at shutdown, if the store was up to date and accepts them without a retry. */
    private void finish() {
        try {
            catchUpWhile(() -> health.status() == ComponentHealth.Status.UP, true, sequence -> {});
        } catch (RuntimeException e) {
            logFailure(e);
        }
    }

    private boolean tryCatchUp(boolean includeShareTotals) {
        try {
            catchUp(includeShareTotals, sequence -> {});
            if (includeShareTotals && !isAtExpectedPosition()) {
                health = catchingUp("rebuilding, because it was changed or removed externally");
                catchUp(sequence -> {});
            }
            if (logged) {
                LOG.info("The query store has recovered and is up to date");
                logged = false;
            }
            // After a stop the store may be far behind; it then stays degraded, so that shutdown does not try to catch
            // up.
            health = stop.getCount() == 0 ? health : ComponentHealth.up(NAME, "in sync with the journal");
            return true;
        } catch (RuntimeException | Error e) { // Either would kill the thread.
            health = failed(e);
            logFailure(e);
            return false;
        }
    }

    private static ComponentHealth catchingUp(String detail) {
        return ComponentHealth.degraded(NAME, detail)
                .dueTo(
                        HealthCode.STORE_CATCHING_UP,
                        "Wait for it to finish; mining is not affected. If it makes no progress, check the store's database or disk.");
    }

    private static ComponentHealth failed(Throwable e) {
        ComponentHealth stale = ComponentHealth.degraded(NAME, "query results are stale: " + e.getMessage());
        return e instanceof StoreFailure failure
                ? stale.dueTo(HealthCode.STORE_FAILING, failure.problem(), failure.remedy())
                : stale.dueTo(HealthCode.STORE_FAILING, "Check the log for the cause; mining is not affected.");
    }

    /** Checks the store's position, so that a store that was cleared is rebuilt even if no record arrives. */
    private synchronized boolean isAtExpectedPosition() {
        StoreProjection projection = this.projection;
        if (projection == null || store.position().equals(projection.batchStart())) {
            return true;
        }
        reset();
        return false;
    }

    private void logFailure(Throwable e) {
        long now = System.nanoTime();
        if (!logged || now - loggedNanos > LOG_INTERVAL_NS) {
            logged = true;
            loggedNanos = now;
            LOG.warn(
                    "Could not update the query store; retrying. Mining is not affected: {}",
                    e.getMessage(),
                    e instanceof StoreException ? null : e);
        }
    }

    /** Applies one batch and returns it; null if there is nothing to do for now. */
    private synchronized @Nullable StoreBatch step(boolean includeShareTotals) {
        try {
            if (pending == null) {
                pending = read(includeShareTotals);
            }
            StoreBatch batch = pending;
            if (batch != null) {
                store.apply(batch);
                storeProgress.onApplied(batch.position().sequence());
                pending = null;
                if (storeProgress.applied() - savedSequence >= SAVE_INTERVAL_RECORDS
                        || System.nanoTime() - savedNanos >= SAVE_INTERVAL_NS) {
                    saveResumeState();
                }
            }
            return batch;
        } catch (StoreException e) {
            reconcile();
            throw e;
        } catch (RuntimeException | Error e) {
            reset();
            throw e;
        }
    }

    /**
     * Saves the resume state for the next start. A failure only slows that start, and the save is retried at the next
     * interval.
     */
    private synchronized void saveResumeState() {
        StoreProjection projection = this.projection;
        if (projection == null
                || pending != null
                || projection.batchSequences() > 0
                || projection.position().sequence() == savedSequence) {
            return;
        }
        savedNanos = System.nanoTime();
        savedSequence = projection.position().sequence();
        try {
            if (store.keep(projection.state())) {
                retainFrom = projection.retainFrom();
            }
        } catch (StoreException e) {
            LOG.debug("Could not save the resume state in the query store: {}", e.getMessage());
        }
    }

    /** Returns the first journal sequence that this follower needs, including after a restart. */
    public long retainFrom() {
        return retainFrom;
    }

    /**
     * Resynchronises after a failure. The store may be at its previous position or may have applied the batch anyway;
     * any other position means that another writer changed it.
     */
    private void reconcile() {
        StoreBatch batch = pending;
        if (batch == null) {
            reset();
            return;
        }
        StorePosition position;
        try {
            position = store.position();
        } catch (StoreException ignored) {
            return; // Keep the batch; the store rejects it if it turns out to be applied already.
        }
        if (position.equals(batch.position())) {
            storeProgress.onApplied(position.sequence());
            pending = null;
        } else if (!position.equals(batch.after())) {
            reset();
        }
    }

    private @Nullable StoreBatch read(boolean includeShareTotals) {
        StoreProjection rows = projection == null ? resume() : projection;
        JournalCursor records = cursor;
        if (rows == null || records == null) {
            return null; // Stopped while resuming.
        }
        long last = limit.getAsLong();
        while (!isFull(rows) && rows.accounting().lastSequence() < last && records.next()) {
            rows.apply(records.record());
            if (rows.batchSequences() % PROGRESS_RECORDS == 0) {
                storeProgress.onRead(rows.batchSize());
            }
            backgroundPause.afterRecord();
        }
        reachedEnd = !isFull(rows);
        return includeShareTotals || isFull(rows) || !rows.hasOnlyShareTotals() ? rows.take() : null;
    }

    private static boolean isFull(StoreProjection rows) {
        return rows.batchSize() >= MAX_BATCH_RECORDS || rows.batchSequences() >= MAX_BATCH_SEQUENCES;
    }

    private @Nullable StoreProjection resume() {
        if (journal.firstSequence() == 1 && store.lacksHistory()) {
            LOG.info("The query store lacks the statement lines from before an upgrade; rebuilding it");
            store.clear();
        }
        StorePosition position = store.position();
        storeProgress.onApplied(position.sequence());
        StoreProjection projection = restoreProjection(position);
        long first = projection == null ? 1 : projection.position().sequence() + 1;
        health = catchingUp("query results are stale: replaying the journal from record " + first + " on");
        if (projection == null) {
            requireCompleteJournal(journal);
            projection = new StoreProjection(journal, store.keepsPaidDays());
        }
        this.projection = projection; // From here on, a failure closes the projection.
        JournalCursor records = journal.readFrom(first);
        cursor = records;
        for (long next = first; next <= position.sequence() && records.next(); next++) {
            if (stop.getCount() == 0) {
                reset();
                return null;
            }
            projection.skip(records.record());
            backgroundPause.afterRecord();
        }
        if (!projection.isAt(position)) {
            LOG.warn(
                    "The query store ends at record {}, which is not in this journal; rebuilding it",
                    position.sequence());
            requireCompleteJournal(journal);
            store.clear();
            reset();
            savedSequence = 0;
            retainFrom = 1;
            projection = new StoreProjection(journal, store.keepsPaidDays());
            this.projection = projection;
            cursor = journal.readFrom(1);
            position = StorePosition.NONE;
            storeProgress.onApplied(position.sequence());
        }
        projection.startBatch(position);
        return projection;
    }

    /**
     * Restores the projection from the saved resume state; null if there is none that matches both the store and the
     * journal.
     */
    private @Nullable StoreProjection restoreProjection(StorePosition position) {
        savedSequence = 0;
        retainFrom = 1;
        byte[] state = store.kept().orElse(null);
        if (state == null) {
            return null;
        }
        StoreProjection projection = new StoreProjection(journal, store.keepsPaidDays());
        try {
            projection.restore(state);
            long last = projection.position().sequence();
            if (last <= position.sequence() && projection.retainFrom() >= journal.firstSequence()) {
                try (JournalCursor before = journal.readFrom(last)) {
                    if (before.next() && projection.isAfter(before.record())) {
                        savedSequence = last;
                        retainFrom = projection.retainFrom();
                        return projection;
                    }
                }
            }
        } catch (JournalException | IllegalStateException | IllegalArgumentException e) {
            LOG.debug("Ignoring the resume state in the query store: {}", e.getMessage());
        }
        projection.accounting().close();
        return null;
    }

    private synchronized void reset() {
        SafeClose.close(cursor);
        SafeClose.close(projection == null ? null : projection.accounting());
        cursor = null;
        projection = null;
        pending = null;
    }

    /**
     * Stops the thread after a final poll of the journal. Records that the store has not applied are applied at the
     * next start.
     */
    @Override
    public void close() {
        stop.countDown();
        storeProgress.stop();
        if (!Threads.join(thread, CLOSE_WAIT_MS)) { // The thread is blocked in the store and holds the lock.
            thread.interrupt();
            LOG.warn("The query store did not respond during shutdown; the next start brings it up to date");
        } else {
            saveResumeState();
            reset();
        }
    }
}
