package io.otedama.history;

import io.otedama.error.JournalException;
import io.otedama.error.StoreException;
import io.otedama.internal.BackgroundPause;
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
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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
 * <p>It writes ten times a second, or twice a second while the pool accepts more than 200 shares per second.
 */
public final class StoreFollower implements AutoCloseable {
    /** Records that go into one transaction at most. */
    public static final int MAX_BATCH_RECORDS = 65_536;

    private static final Logger LOG = LoggerFactory.getLogger(StoreFollower.class);
    private static final String NAME = "store";
    private static final long POLL_MS = 100;

    /** A transaction costs far more than a record does, so a busy pool's records are collected for longer. */
    private static final long BUSY_POLL_MS = 500;

    /** From this many records per second on, a pool counts as busy. */
    private static final long BUSY_RECORDS_PER_SECOND = 200;

    private static final long MAX_RETRY_MS = 10_000;
    private static final long LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(60);
    private static final long CLOSE_WAIT_MS = 10_000;

    /** A start reads at most about as much. */
    private static final long KEEP_RECORDS = 1_000_000;

    private static final long KEEP_NS = TimeUnit.HOURS.toNanos(1);
    private static final long CHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final JournalSource journal;
    private final QueryStore store;
    private final CountDownLatch stop = new CountDownLatch(1);
    private final Thread thread;
    private volatile ComponentHealth health = ComponentHealth.up(NAME, "not started");

    private @Nullable StoreProjection projection;
    private @Nullable JournalCursor cursor;
    private volatile BackgroundPause courtesy = new BackgroundPause(() -> {});
    private volatile long appliedSequence;
    private volatile long retainFrom = 1;
    private long keptSequence;
    private long keptNanos = System.nanoTime();
    private @Nullable StoreBatch pending;
    private boolean logged;
    private long loggedNanos;
    private long checkedNanos = System.nanoTime();

    public StoreFollower(JournalSource journal, QueryStore store) {
        this.journal = journal;
        this.store = store;
        store.belongTo(journal);
        this.thread = Threads.named("otedama-store").newThread(this::follow);
    }

    /** Begins to follow; returns at once. */
    public void start(BackgroundPause pauses) {
        courtesy = pauses;
        thread.start();
    }

    /** Brings the store up to the journal's end as it is now, on the caller's thread. */
    public void catchUp(LongConsumer progress) {
        StoreBatch applied;
        while (stop.getCount() > 0 && (applied = step()) != null) {
            progress.accept(applied.position().sequence());
        }
    }

    /** Empties the store and fills it again, on the caller's thread. */
    public void rebuild(LongConsumer progress) {
        requireWhole(journal);
        store.clear();
        catchUp(progress);
    }

    static void requireWhole(JournalSource journal) {
        if (journal.firstSequence() != 1) {
            throw new JournalException("the journal begins at record " + journal.firstSequence()
                    + ", so the query store cannot be rebuilt. Restore the store or the older segments from a"
                    + " backup");
        }
    }

    /** With how far it is, to be compared with the journal's last durable record. */
    public ComponentHealth health() {
        return health.with("appliedSequence", appliedSequence);
    }

    private void follow() {
        long waitMillis = POLL_MS;
        try {
            do {
                long before = appliedSequence;
                waitMillis = tryCatchUp()
                        ? pollMillis(appliedSequence - before, waitMillis)
                        : Math.min(MAX_RETRY_MS, waitMillis * 2);
            } while (!stop.await(waitMillis, TimeUnit.MILLISECONDS));
            finish();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns how long to wait for the next records, after this many arrived during the previous wait. */
    static long pollMillis(long records, long waitedMillis) {
        boolean isBusy = records * TimeUnit.SECONDS.toMillis(1) >= BUSY_RECORDS_PER_SECOND * waitedMillis;
        return isBusy ? BUSY_POLL_MS : POLL_MS;
    }

    /** A store that was up to date ends with the journal's last record, if it takes it at once. */
    private void finish() {
        try {
            while (health.status() == ComponentHealth.Status.UP && step() != null) {
                LOG.trace("a last batch");
            }
        } catch (RuntimeException e) {
            complain(e);
        }
    }

    private boolean tryCatchUp() {
        try {
            catchUp(sequence -> {});
            if (!isStillThere()) {
                health = filling("rebuilding, because it was changed or removed externally");
                catchUp(sequence -> {});
            }
            if (logged) {
                LOG.info("The query store has recovered and is up to date");
                logged = false;
            }
            // one that was stopped may be far behind: then nothing is left to finish
            health = stop.getCount() == 0 ? health : ComponentHealth.up(NAME, "in sync with the journal");
            return true;
        } catch (RuntimeException | Error e) { // either would end the thread
            health = failed(e);
            complain(e);
            return false;
        }
    }

    private static ComponentHealth filling(String detail) {
        return ComponentHealth.degraded(NAME, detail)
                .because(
                        "the query store is catching up with the journal",
                        "Wait for it to finish; mining is not affected.");
    }

    private static ComponentHealth failed(Throwable e) {
        ComponentHealth old = ComponentHealth.degraded(NAME, "query results are stale: " + e.getMessage());
        return e instanceof StoreFailure known
                ? old.because(known.problem(), known.remedy())
                : old.because(
                        "the query store cannot be updated from the journal",
                        "Check the log for the cause; mining is not affected.");
    }

    /** Asked from time to time, so that a store that was emptied is filled again before the next record comes. */
    private synchronized boolean isStillThere() {
        StoreProjection books = projection;
        long now = System.nanoTime();
        if (books == null || now - checkedNanos < CHECK_INTERVAL_NS) {
            return true;
        }
        checkedNanos = now;
        if (store.position().equals(books.position())) {
            return true;
        }
        forget();
        return false;
    }

    private void complain(Throwable e) {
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

    /** One batch; null when there is nothing more to do at the moment. */
    private synchronized @Nullable StoreBatch step() {
        try {
            if (pending == null) {
                pending = read();
            }
            StoreBatch batch = pending;
            if (batch != null) {
                store.apply(batch);
                appliedSequence = batch.position().sequence();
                pending = null;
                if (appliedSequence - keptSequence >= KEEP_RECORDS || System.nanoTime() - keptNanos >= KEEP_NS) {
                    keep();
                }
            }
            return batch;
        } catch (StoreException e) {
            reconcile();
            throw e;
        } catch (RuntimeException | Error e) {
            forget();
            throw e;
        }
    }

    /** For the next start. One that fails costs that start time, and is tried again with the next one due. */
    private synchronized void keep() {
        StoreProjection books = projection;
        if (books == null || pending != null || books.position().sequence() == keptSequence) {
            return;
        }
        keptNanos = System.nanoTime();
        keptSequence = books.position().sequence();
        try {
            if (store.keep(books.state())) {
                retainFrom = books.retainFrom();
            }
        } catch (StoreException e) {
            LOG.debug("Could not save the resume state in the query store: {}", e.getMessage());
        }
    }

    /** The first record that it needs, also after a restart. */
    public long retainFrom() {
        return retainFrom;
    }

    /** After a failure the store may be where it was, or have the batch all the same; anywhere else, somebody else wrote. */
    private void reconcile() {
        StoreBatch batch = pending;
        if (batch == null) {
            forget();
            return;
        }
        StorePosition position;
        try {
            position = store.position();
        } catch (StoreException unknown) {
            return; // the batch is kept, and refused if it turns out to be there
        }
        if (position.equals(batch.position())) {
            pending = null;
        } else if (!position.equals(batch.after())) {
            forget();
        }
    }

    private @Nullable StoreBatch read() {
        StoreProjection rows = projection == null ? resume() : projection;
        JournalCursor records = cursor;
        if (rows == null || records == null) {
            return null; // stopped while it was reading
        }
        for (int i = 0; i < MAX_BATCH_RECORDS && records.next(); i++) {
            rows.apply(records.record());
            courtesy.afterRecord();
        }
        return rows.take();
    }

    private @Nullable StoreProjection resume() {
        if (journal.firstSequence() == 1 && store.lacksHistory()) {
            LOG.info("The query store lacks the statement lines from before an upgrade; rebuilding it");
            store.clear();
        }
        StorePosition position = store.position();
        appliedSequence = position.sequence();
        StoreProjection books = restored(position);
        long first = books == null ? 1 : books.position().sequence() + 1;
        health = filling("query results are stale: replaying the journal from record " + first + " on");
        if (books == null) {
            requireWhole(journal);
            books = new StoreProjection(journal);
        }
        projection = books; // from here on a failure closes them
        JournalCursor records = journal.readFrom(first);
        cursor = records;
        for (long next = first; next <= position.sequence() && records.next(); next++) {
            if (stop.getCount() == 0) {
                forget();
                return null;
            }
            books.skip(records.record());
            courtesy.afterRecord();
        }
        if (!books.isAt(position)) {
            LOG.warn(
                    "The query store ends at record {}, which is not in this journal; rebuilding it",
                    position.sequence());
            requireWhole(journal);
            store.clear();
            forget();
            keptSequence = 0;
            retainFrom = 1;
            books = new StoreProjection(journal);
            projection = books;
            cursor = journal.readFrom(1);
            position = StorePosition.NONE;
        }
        books.begin(position);
        return books;
    }

    /** Null when nothing was kept that fits both store and journal. */
    private @Nullable StoreProjection restored(StorePosition position) {
        keptSequence = 0;
        retainFrom = 1;
        byte[] state = store.kept().orElse(null);
        if (state == null) {
            return null;
        }
        StoreProjection books = new StoreProjection(journal);
        try {
            books.restore(state);
            long last = books.position().sequence();
            if (last <= position.sequence() && books.retainFrom() >= journal.firstSequence()) {
                try (JournalCursor before = journal.readFrom(last)) {
                    if (before.next() && books.isBehind(before.record())) {
                        keptSequence = last;
                        retainFrom = books.retainFrom();
                        return books;
                    }
                }
            }
        } catch (JournalException | IllegalStateException | IllegalArgumentException e) {
            LOG.debug("Ignoring the resume state in the query store: {}", e.getMessage());
        }
        books.books().close();
        return null;
    }

    private synchronized void forget() {
        SafeClose.close(cursor);
        SafeClose.close(projection == null ? null : projection.books());
        cursor = null;
        projection = null;
        pending = null;
    }

    /** Ends the thread, after one last look at the journal. What the store has not applied, the next start applies. */
    @Override
    public void close() {
        stop.countDown();
        if (!Threads.join(thread, CLOSE_WAIT_MS)) { // hangs in the store, and has the lock
            thread.interrupt();
            LOG.warn("The query store did not respond during shutdown; the next start brings it up to date");
        } else {
            keep();
            forget();
        }
    }
}
