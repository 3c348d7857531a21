package io.otedama.pool.backup;

import io.otedama.error.ConfigurationException;
import io.otedama.error.ErrorHandler;
import io.otedama.error.PoolException;
import io.otedama.internal.Log;
import io.otedama.internal.Threads;
import io.otedama.internal.Timeline;
import io.otedama.pool.backup.LogWriter.SupersededException;
import io.otedama.security.RepeatLog;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.JournalBackup;
import io.otedama.spi.LedgerStore;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ShareJournal;
import io.otedama.spi.StorePosition;
import io.otedama.storage.journal.BackedUpMark;
import io.otedama.storage.journal.NioDisk;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Copies a journal to a target for as long as its writer runs. One thread uploads the log, at an interval and whenever somebody
 * waits; another writes the bases and proves them. A target that fails or hangs delays only those who wait, which includes the
 * start on an empty journal. Thread-safe.
 */
public final class ContinuousBackup implements JournalBackup {
    private static final Log LOG = Log.of(ContinuousBackup.class);
    private static final String NAME = "backup";
    private static final Duration LAST_UPLOAD_WAIT = Duration.ofSeconds(3);
    private static final long CLOSE_WAIT_MS = 1_000;
    private static final Duration STEP_DOWN_WAIT = Duration.ofSeconds(10);
    private static final long STEP_DOWN_POLL_NS = 50_000_000;

    /** Who writes the journal, which decides how long the start waits for the claim. */
    public enum Writer {
        /** Miners are waiting, but an out-of-date directory should rather not open its ports. */
        POOL(Duration.ofSeconds(3)),
        /** The cluster has already established that its journal is current. */
        LEADER(Duration.ZERO),
        /** It writes nothing without a backup. The first base of a large journal takes long. */
        COMMAND(Duration.ofDays(1));

        private final Duration startWait;

        Writer(Duration startWait) {
            this.startWait = startWait;
        }
    }

    /**
     * @param customSnapshots the application's own store of snapshots; null if they are in the data directory
     * @param watchesForWriter whether a restored copy keeps a {@link WriterWatch} before it claims the target
     */
    record Options(
            Duration interval,
            Writer writer,
            @Nullable LedgerStore customSnapshots,
            boolean watchesForWriter,
            PoolClock clock) {}

    private final BackupStore store;
    private final ShareJournal journal;
    private final Path data;
    private final NioDisk journalDirectory;
    private final Duration interval;
    private final Writer writer;
    private final LogWriter log;
    private final PoolClock clock;
    private final WriterWatch watch;
    private final Inventory inventory;
    private final BackupUpkeep upkeep;
    private final BackupProgress progress;

    private final RepeatLog failures = new RepeatLog(LOG);
    private final Thread thread = Threads.named("otedama-backup").newThread(this::runLoop);
    private final ExecutorService upkeepThread = Threads.scheduler("otedama-backup-base");

    /** An upload can fail although each of its requests succeeds, as it does in a target that was emptied. */
    private final FailureBudget uploadFailures;

    private final Semaphore wakeUps = new Semaphore(0);
    private final CompletableFuture<Void> claimed = new CompletableFuture<>();

    /** Completes with the log's end when the next iteration has uploaded everything. */
    private volatile CompletableFuture<@Nullable LogLink> nextUpload = new CompletableFuture<>();

    /** Completes when the first attempt to claim the target has ended. */
    private volatile CompletableFuture<@Nullable LogLink> currentUpload = CompletableFuture.completedFuture(null);

    private volatile long uploadStartNs;
    private final AtomicBoolean isFullCheckRequested = new AtomicBoolean();
    private final AtomicBoolean isTailCheckRequested = new AtomicBoolean();

    /** Completes when the run of the upkeep that is queued has finished; null if none is queued. Guarded by this. */
    private @Nullable CompletableFuture<Void> queuedUpkeep;

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final AtomicBoolean isStopping = new AtomicBoolean();
    private volatile boolean isKnown;
    private volatile boolean sharesDevice;
    private volatile @Nullable ErrorHandler errors;

    /** Why nothing is uploaded any more; null until then. */
    private volatile @Nullable PoolException ending;

    private StorePosition marked = StorePosition.NONE;

    /** @param store closed by {@link #stop} */
    ContinuousBackup(BackupStore store, ShareJournal journal, Path data, Options options) {
        this.store = store;
        this.journal = journal;
        this.data = data;
        this.journalDirectory = new NioDisk(CustomJournal.directoryOf(journal, data));
        this.interval = options.interval;
        this.writer = options.writer;
        this.clock = options.clock;
        this.uploadFailures = new FailureBudget(clock);
        this.log = new LogWriter(store, journal, data);

        BackedUpMark mark = BackedUpMark.read(journalDirectory);
        boolean isValid =
                mark.location().equals(store.location()) && JournalPositions.contains(journal, mark.position());
        this.progress =
                new BackupProgress(store.location(), interval, isValid ? mark.position() : StorePosition.NONE, clock);
        boolean hasWrittenHere =
                mark.location().equals(store.location()) && mark.position().sequence() > 0;
        this.watch = new WriterWatch(store, interval, options.watchesForWriter && !hasWrittenHere);
        this.inventory = new Inventory(store, progress, clock);
        LogOfBases logOfBases = new LogOfBases();
        this.upkeep = new BackupUpkeep(
                new BaseWriter(store, journal, data, clock, logOfBases),
                logOfBases,
                writer == Writer.COMMAND ? null : new BackupProof(store, journal, data, options.customSnapshots, clock),
                progress,
                clock);
    }

    @Override
    public String location() {
        return store.location();
    }

    @Override
    public CompletableFuture<?> start(boolean isTargetKnown, ErrorHandler errorHandler) {
        if (isTargetKnown && journal instanceof CustomJournal custom) {
            custom.requireUsedDirectory(location());
        }
        if (journal.durableSequence() == 0) {
            requireNoLedgerInTarget();
        }
        isKnown = isTargetKnown;
        writeMark();
        CompletableFuture<?> first = nextUpload;
        thread.start();
        CompletableFuture<?> awaited = writer == Writer.COMMAND
                ? first.thenCompose(done -> backUp())
                : CompletableFuture.anyOf(claimed, first);
        Throwable failure = awaitQuietly(awaited, writer.startWait);
        if (writer == Writer.POOL && !watch.duration().isZero()) {
            failure = awaitQuietly(awaited, watch.duration().plus(writer.startWait));
        }
        synchronized (this) {
            if (ending != null) {
                throw ending;
            }
            errors = errorHandler;
        }
        if (writer == Writer.COMMAND && failure != null) {
            throw new PoolException("nothing was recorded: " + failure.getMessage(), failure);
        }
        return claimed;
    }

    /**
     * Only the target can tell a new pool from one that has lost its disk, whose shares a restore would discard. The journal stays
     * empty after a failure, so the next start checks again. That failure is no configuration error, so that a service retries.
     */
    private void requireNoLedgerInTarget() {
        try {
            log.requireCurrentJournal();
        } catch (IOException e) {
            throw new PoolException(
                    data + " has no ledger, and the backup that may have it cannot be read: "
                            + describe(e).getMessage()
                            + ". Start the pool again once it can. Only if this is a new pool, you may start it with"
                            + " backup: none, and add the target later",
                    e);
        }
    }

    /** Returns null if the future has succeeded in time. */
    private static @Nullable Throwable awaitQuietly(CompletableFuture<?> future, Duration timeout) {
        try {
            future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            return null;
        } catch (ExecutionException e) {
            return e.getCause();
        } catch (TimeoutException e) {
            return e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return e;
        }
    }

    private void runLoop() {
        try (log) {
            while (ending == null) {
                uploadFailures.begin();
                wakeUps.drainPermits();
                uploadStartNs = clock.nanoTime();
                currentUpload = nextUpload;
                nextUpload = new CompletableFuture<>(); // Whoever got the old one has written before this upload reads.
                uploadOnce(currentUpload);
                uploadFailures.end(currentUpload.isCompletedExceptionally());
                pause();
            }
        } catch (InterruptedException e) {
            end(new PoolException("the backup's thread was interrupted"));
        }
    }

    private void pause() {
        try {
            if (ending == null) {
                Timeline.current()
                        .pause(interval.toNanos(), timeoutNs -> wakeUps.tryAcquire(timeoutNs, TimeUnit.NANOSECONDS));
            }
        } catch (InterruptedException e) {
            // Only the ending stops the loop.
        }
    }

    private void uploadOnce(CompletableFuture<@Nullable LogLink> waiting) {
        try {
            if (!claimed.isDone()) {
                sharesDevice = store.sharesDeviceWith(data);
                log.claim(isKnown, watch);
                claimed.complete(null);
            }
            if (isFullCheckRequested.getAndSet(false)) {
                inventory.requestFullCheck();
            }
            if (isTailCheckRequested.getAndSet(false)) {
                inventory.requestTailCheck();
            }
            LogLink end = log.upload(inventory::onRecord);
            if (end != null) {
                inventory.check(end);
                progress.onLogged(end.last(), uploadStartNs);
                updateMark();
            }
            waiting.complete(end);
            if (end != null && upkeep.isDue()) {
                var unused = queueUpkeep();
            }
        } catch (ConfigurationException | SupersededException e) {
            end(e);
            waiting.completeExceptionally(e);
        } catch (IOException | RuntimeException | Error e) { // Any of them would end the thread.
            PoolException failure = describe(e);
            progress.onLogFailure(String.valueOf(failure.getMessage()));
            warn(failure);
            waiting.completeExceptionally(failure);
        }
    }

    private PoolException describe(Throwable failure) {
        String reason = BackupStore.explain(failure);
        return new PoolException(reason.contains(location()) ? reason : location() + ": " + reason, failure);
    }

    private void warn(PoolException failure) {
        if (ending == null && writer != Writer.COMMAND) {
            failures.warn(
                    NAME, "The backup failed and will be retried; mining is not affected. " + failure.getMessage());
        }
    }

    /** Returns a future that completes after a run of the upkeep that has not begun yet. */
    synchronized CompletableFuture<Void> queueUpkeep() {
        if (queuedUpkeep == null) {
            CompletableFuture<Void> run = new CompletableFuture<>();
            queuedUpkeep = run;
            Threads.offer(upkeepThread, () -> runUpkeep(run));
        }
        return queuedUpkeep;
    }

    private void runUpkeep(CompletableFuture<Void> run) {
        synchronized (this) {
            queuedUpkeep = null;
        }
        try {
            if (ending == null) {
                upkeep.run();
                updateMark();
            }
        } catch (SupersededException e) {
            end(e);
        } finally {
            run.complete(null);
        }
    }

    private void updateMark() {
        synchronized (journalDirectory) {
            if (ending == null && !marked.equals(progress.backedUp())) {
                writeMark();
            }
        }
    }

    private void writeMark() {
        try {
            StorePosition position = progress.backedUp();
            new BackedUpMark(position, location()).write(journalDirectory);
            marked = position;
        } catch (IOException e) {
            failures.warn("mark", "Other processes cannot see how far the backup is: " + e);
        }
    }

    /** Stops uploading for good, and fails everybody who waits. */
    private void end(PoolException reason) {
        ErrorHandler handler;
        synchronized (this) {
            if (ending != null) {
                return;
            }
            ending = reason;
            handler = isStopping.get() ? null : errors;
        }
        wakeUps.release();
        nextUpload.completeExceptionally(reason);
        currentUpload.completeExceptionally(reason);
        ended.completeExceptionally(reason);
        if (handler != null && !awaitStepDown()) {
            handler.onError(NAME, reason, true);
        }
    }

    /** A leader that was paused finds its successor in the target before it hears of the election, and must become a follower. */
    private boolean awaitStepDown() {
        if (writer == Writer.LEADER) {
            var unused = Threads.poll(isStopping::get, STEP_DOWN_WAIT, STEP_DOWN_POLL_NS);
            return isStopping.get();
        }
        return false;
    }

    /** Returns whether the target was on the data directory's device when it was claimed. */
    public boolean sharesDevice() {
        return sharesDevice;
    }

    /** Returns whether this has ended because the data directory is out of date. */
    public boolean isOutOfDate() {
        return ending instanceof ConfigurationException;
    }

    @Override
    public long backedUpSequence() {
        return progress.backedUp().sequence();
    }

    @Override
    public CompletableFuture<?> backUp() {
        isTailCheckRequested.set(true); // The caller may have changed only a key file, which no record shows.
        return requestUpload().thenCompose(end -> awaitBase()).thenRun(this::updateMark);
    }

    /** Without a complete base, this waits for the attempt that is due, and fails at once in the pause after one. */
    private CompletableFuture<Void> awaitBase() {
        CompletableFuture<Void> base = progress.base();
        return base.isDone()
                ? base
                : CompletableFuture.anyOf(base, ended, queueUpkeep()).thenRun(progress::requireBase);
    }

    @Override
    public void requestFullCheck() {
        isFullCheckRequested.set(true);
    }

    @Override
    public Duration uploadAge() {
        return currentUpload.isDone() ? Duration.ZERO : Duration.ofNanos(clock.nanoTime() - uploadStartNs);
    }

    /** Starts an upload, as the end of an interval does. */
    CompletableFuture<@Nullable LogLink> requestUpload() {
        CompletableFuture<@Nullable LogLink> upload = nextUpload;
        PoolException reason = ending;
        if (reason != null) {
            upload.completeExceptionally(reason);
        }
        wakeUps.release();
        return upload;
    }

    @Override
    public Duration lag() {
        return progress.lag(journal.durableSequence());
    }

    @Override
    public boolean isCurrent() {
        return progress.isCurrent(journal.durableSequence());
    }

    @Override
    public ComponentHealth health() {
        return log.keys().addTo(progress.health(journal.durableSequence()));
    }

    @Override
    public void stop() {
        if (!isStopping.compareAndSet(false, true)) {
            return;
        }
        // A claim made now could supersede a successor, such as a cluster's next leader.
        if (claimed.isDone() && ending == null && awaitQuietly(backUp(), LAST_UPLOAD_WAIT) != null) {
            LOG.warn("The backup in {} lacks the last records until the next start", location());
        }
        end(new PoolException("the pool has stopped"));
        store.close();
        thread.interrupt();
        upkeepThread.shutdownNow();
        Threads.join(thread, CLOSE_WAIT_MS);
        Threads.shutdownAndWait(upkeepThread, CLOSE_WAIT_MS);
    }

    private final class LogOfBases implements BaseWriter.BaseLog {
        @Override
        public LogLink sync() throws IOException {
            try {
                LogLink end = requestUpload().get();
                if (end == null) {
                    throw new IOException("the journal is still empty");
                }
                return end;
            } catch (ExecutionException e) {
                throw new IOException(
                        Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
            } catch (InterruptedException e) {
                throw new InterruptedIOException("the pool has stopped");
            }
        }

        @Override
        public LogLink end() {
            return log.end();
        }

        @Override
        public void repeatKeyFiles() {
            log.repeatKeyFiles();
        }

        @Override
        public Claim requireHighestClaim() throws IOException {
            return log.requireHighestClaim();
        }

        @Override
        public boolean hasEnded() {
            return ending != null;
        }
    }
}
