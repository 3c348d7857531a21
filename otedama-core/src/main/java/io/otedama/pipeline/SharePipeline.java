package io.otedama.pipeline;

import com.lmax.disruptor.InsufficientCapacityException;
import com.lmax.disruptor.RingBuffer;
import com.lmax.disruptor.Sequence;
import com.lmax.disruptor.SequenceBarrier;
import com.lmax.disruptor.WaitStrategy;
import com.lmax.disruptor.dsl.ProducerType;
import io.otedama.accounting.Accounting;
import io.otedama.accounting.MergedBooks;
import io.otedama.annotation.Internal;
import io.otedama.error.ErrorHandler;
import io.otedama.internal.LedgerThreads;
import io.otedama.internal.Threads;
import io.otedama.job.Job;
import io.otedama.metrics.FlightEvents;
import io.otedama.metrics.HashrateEstimate;
import io.otedama.metrics.PipelineStageEvent;
import io.otedama.pow.ProofOfWork;
import io.otedama.session.Worker;
import io.otedama.share.DuplicateFilter;
import io.otedama.spi.ComponentHealth;
import io.otedama.spi.JournalSource;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.PoolClock;
import io.otedama.spi.RecordView;
import io.otedama.spi.ShareJournal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The share pipeline: a Disruptor ring buffer with its stages and threads. Shares enter through an {@code IngressLane},
 * and other records through {@link #publish}. The package documentation describes the stages.
 *
 * <p>After {@link #start}, {@link #drain} waits for the queued events and {@link #close} stops the threads. If a stage
 * throws, all stages halt and the fatal error is reported once.
 */
@Internal
@SuppressWarnings("exports") // only other packages of this module use it
public final class SharePipeline implements BooksGate, AutoCloseable {
    private static final long WAIT_STEP_NS = 100_000;
    private static final long JOIN_TIMEOUT_MS = TimeUnit.SECONDS.toMillis(5);

    /** A batch write that takes longer than this indicates a hung disk. */
    private static final long MAX_COMMIT_NS = TimeUnit.SECONDS.toNanos(2);

    /**
     * One slot in this many is reserved, so that jobs, blocks and payments still get a slot while shares wait for the
     * disk.
     */
    private static final int RESERVED_SLOT_DIVISOR = 16;

    final RingBuffer<ShareEvent> ring;
    private final int maxBatch;

    /** The number of slots that ordinary shares must leave free. */
    private final int reservedSlots;

    /**
     * The number of reserved slots that only records may use. The rest are also open to queries and to shares that
     * solve a block.
     */
    private final int recordOnlySlots;

    /** The blocking wait strategy; null if the stages use one that needs no wake-up. */
    final @Nullable PatientWaitStrategy blockingStrategy;

    final PipelineMetrics metrics;
    final ErrorHandler errors;
    final AtomicInteger sessions = new AtomicInteger();
    final VerifierLoad verifierLoad;
    final RecentFinders finders = new RecentFinders();
    private final List<RingConsumer> processors = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicBoolean failed = new AtomicBoolean();
    private final Accounting accounting;
    private final List<MergedBooks> merged = new ArrayList<>();
    private final Refusals refusals = new Refusals();
    private final AccountStage account;
    private final LedgerBacklog backlog;
    private final JournalSource journal;
    private final Sequence lastStageSequence;

    /** Null when shares are validated on the lanes. */
    private final ValidateStage.@Nullable FastestHasher fastestHasher;

    private final PoolClock clock;
    private final ShareSampler sampler = new ShareSampler();
    private volatile ShareObserver shareObserver = ShareObserver.NONE;
    private volatile boolean closed;

    public SharePipeline(
            PipelineConfig config,
            ProofOfWork algorithm,
            ShareJournal journal,
            Accounting accounting,
            DuplicateFilter filter,
            PoolClock clock,
            MetricsSink sink,
            ErrorHandler errors) {
        this(config, algorithm, journal, accounting, filter, clock, sink, errors, journal::retain);
    }

    /**
     * Creates the pipeline.
     *
     * @param retain periodically receives the oldest journal sequence that the ledger may need to read again
     */
    public SharePipeline(
            PipelineConfig config,
            ProofOfWork algorithm,
            ShareJournal journal,
            Accounting accounting,
            DuplicateFilter filter,
            PoolClock clock,
            MetricsSink sink,
            ErrorHandler errors,
            LongConsumer retain) {
        WaitStrategy waitStrategy = config.waitMode().newStrategy();
        this.blockingStrategy = waitStrategy instanceof PatientWaitStrategy strategy ? strategy : null;
        this.maxBatch = Math.min(config.maxBatch(), config.ringSize());
        this.ring = RingBuffer.create(ProducerType.MULTI, ShareEvent::new, config.ringSize(), waitStrategy);
        this.reservedSlots = config.ringSize() / RESERVED_SLOT_DIVISOR;
        this.recordOnlySlots = reservedSlots * 3 / 4;
        this.metrics = new PipelineMetrics(sink);
        this.errors = errors;
        this.accounting = accounting;
        this.journal = journal;
        this.clock = clock;
        this.verifierLoad = new VerifierLoad(config.validators(), sessions::get, clock.nanoTime());
        this.fastestHasher = algorithm.costClass() == ProofOfWork.CostClass.EXPENSIVE
                ? new ValidateStage.FastestHasher(algorithm)
                : null;
        BestShareRecords bestShares = new BestShareRecords(algorithm.shareMultiplier());
        SequenceBarrier barrier = addValidators(config.validators());
        this.account = new AccountStage(accounting, merged, retain, refusals, error -> fail("ledger", error));
        this.backlog = account.backlog();
        List<List<Stage>> groups = List.of(
                List.of(
                        new DedupeStage(filter, refusals),
                        new JournalStage(journal, filter, clock, errors, metrics, bestShares, finders, maxBatch)),
                List.of(account, new ReplyStage(metrics, clock)),
                List.of(new PublishStage(metrics, clock, this::shareObserver)));
        List<Stage> allStages = groups.stream().flatMap(List::stream).toList();
        for (List<Stage> group : config.stageThreads() == 1 ? List.of(allStages) : groups) {
            barrier = ring.newBarrier(add(barrier, new StageGroup(group)));
        }
        this.lastStageSequence = processors.get(processors.size() - 1).sequence();
        ring.addGatingSequences(lastStageSequence);
    }

    /** Returns the wait strategy that such a pipeline uses, so that benchmarks can configure a baseline alike. */
    public static WaitStrategy waitStrategy(PipelineConfig config) {
        return config.waitMode().newStrategy();
    }

    /**
     * Tells a reader of the journal when there is something to read. The listener receives the sequence of every durable record but
     * the shares, and of about every thousandth share. It runs on a pipeline thread and must not block. Thread-safe.
     */
    public void addRecordListener(LongConsumer listener) {
        account.addRecordListener(listener);
    }

    /** Adds the validator stages, and returns the barrier on which the following stages wait. */
    private SequenceBarrier addValidators(int count) {
        SequenceBarrier entry = ring.newBarrier();
        if (fastestHasher == null) {
            Optional.ofNullable(blockingStrategy)
                    .ifPresent(strategy -> strategy.gatherBatches(ring::getCursor, sessions::get));
            return entry;
        }
        Sequence[] validated = new Sequence[count];
        for (int i = 0; i < count; i++) {
            validated[i] =
                    add(entry, new ValidateStage(fastestHasher, verifierLoad, sampler, finders, clock, i, count));
        }
        return ring.newBarrier(validated);
    }

    private Sequence add(SequenceBarrier barrier, RingConsumer.Handler handler) {
        Sequence finished = new Sequence();
        processors.add(new RingConsumer(ring, barrier, handler, maxBatch, this::fail, errors, finished));
        return finished;
    }

    /** Returns the ledgers of merge-mined chains. Add them, fully replayed, before {@link #start}. */
    public List<MergedBooks> merged() {
        return merged;
    }

    /** Sets the observer of all shares and their verdicts. Call before the first share. */
    public void observeShares(ShareObserver observer) {
        shareObserver = observer;
    }

    public ShareSampler sampler() {
        return sampler;
    }

    ShareObserver shareObserver() {
        return shareObserver;
    }

    public void start() {
        accounting.startReadingAhead(LedgerThreads.named("otedama-tail"));
        merged.forEach(
                mergedLedger -> mergedLedger.books().startReadingAhead(LedgerThreads.named("otedama-tail-merged")));
        ThreadFactory factory = LedgerThreads.named("otedama-pipeline");
        processors.forEach(processor -> threads.add(factory.newThread(processor)));
        threads.forEach(Thread::start);
    }

    @Override
    public JournalSource journal() {
        return journal;
    }

    /** Returns the number of slots in the ring buffer. */
    public int ringSize() {
        return ring.getBufferSize();
    }

    /** Returns the number of slots in use, that is, the events that have not left the last stage yet. Thread-safe. */
    public long ringUsed() {
        return ring.getBufferSize() - ring.remainingCapacity();
    }

    /**
     * Returns how long the current batch's journal write has taken, in nanoseconds; 0 between batches. A hung disk
     * shows here. Thread-safe.
     */
    public long commitNs() {
        return metrics.commitNs(clock.nanoTime());
    }

    /** Returns whether a journal write has been stalled for more than two seconds. Thread-safe. */
    public boolean isStuck() {
        return commitNs() > MAX_COMMIT_NS;
    }

    /** Returns whether the last batch could not be written although the journal's health check passed. Thread-safe. */
    public boolean isJournalFailingSilently() {
        return metrics.isJournalFailingSilently;
    }

    /** Returns whether shares have to wait for a free slot. Thread-safe. */
    public boolean isFull() {
        return ring.remainingCapacity() <= reservedSlots;
    }

    /** Returns a degraded health check of this name while share verification is overloaded. Thread-safe. */
    public Optional<ComponentHealth> verifierOverload(String component) {
        return verifierLoad.problem(component, clock.nanoTime());
    }

    /** Returns the least average time between a session's shares that overloaded verifiers allow, or 0. Thread-safe. */
    public long minShareIntervalMs() {
        return TimeUnit.NANOSECONDS.toMillis(verifierLoad.minShareIntervalNs(clock.nanoTime()));
    }

    /** Returns whether shares are validated by the pipeline's threads rather than on the lanes. */
    public boolean validatesInRing() {
        return fastestHasher != null;
    }

    /** Returns how many shares are hashed at once (SIMD) when enough are queued. */
    public int hashedTogether() {
        return fastestHasher == null ? 1 : fastestHasher.lanes;
    }

    /** Returns the conditions under which valid shares are currently rejected. */
    public Refusals refusals() {
        return refusals;
    }

    /** Returns the hashrate estimate of all credited work. */
    public HashrateEstimate hashrate() {
        return metrics.poolHashrate;
    }

    boolean isStopped() {
        return closed || failed.get();
    }

    /**
     * Queues a record for the journal and the ledger, and blocks while the ring buffer is full. Thread-safe, but must
     * not be called from a pipeline thread.
     *
     * @param record complete except for its sequence; do not modify it afterwards
     * @param job the job of a job record; null for other records
     * @return completes with the sequence once the record is durable, or exceptionally if it could not be written
     */
    public CompletableFuture<Long> publish(RecordView record, @Nullable Job job) {
        return enqueue(event -> {
            event.kind = ShareEvent.Kind.RECORD;
            event.record = record;
            event.job = job;
        });
    }

    /** Like {@link #publish(RecordView, Job)}, for shares that a regional server has accepted. */
    public CompletableFuture<Long> publishRemote(RemoteBatch batch) {
        return enqueue(event -> {
            event.kind = ShareEvent.Kind.REMOTE;
            event.remote = batch;
        });
    }

    /** Makes sure that this worker is journaled before the block that it has found. Thread-safe. */
    public void addFinder(Worker finder) {
        finders.add(finder);
    }

    /** Returns the finder of a recent block, even if it has left the worker table. Thread-safe. */
    public Optional<Worker> recentFinder(int workerId) {
        return Optional.ofNullable(finders.find(workerId));
    }

    private CompletableFuture<Long> enqueue(Consumer<ShareEvent> fill) {
        CompletableFuture<Long> recorded = new CompletableFuture<>();
        if (!claimAndPublish(0, () -> false, event -> {
            fill.accept(event);
            event.recorded = recorded;
        })) {
            recorded.completeExceptionally(new IllegalStateException("the pipeline is closed"));
        }
        return recorded;
    }

    @Override
    public CompletableFuture<Long> publish(RecordView record) {
        return publish(record, null);
    }

    @Override
    public <T extends @Nullable Object> CompletableFuture<T> query(Function<Accounting, T> query) {
        CompletableFuture<T> result = new CompletableFuture<>();
        if (!claimAndPublish(recordOnlySlots, this::isStuck, event -> {
            event.kind = ShareEvent.Kind.QUERY;
            event.query = () -> {
                try {
                    result.complete(query.apply(accounting));
                } catch (Throwable e) { // A failed query is reported to its caller and never stops the pipeline.
                    result.completeExceptionally(e);
                }
            };
            event.queryResult = result;
        })) {
            result.completeExceptionally(new IllegalStateException(
                    isStopped() ? "the pipeline is closed" : "journal disk writes are stalled"));
        }
        return result;
    }

    /**
     * Claims a slot, fills it and publishes it, waiting while none is free. Returns false if the pipeline has stopped
     * or the wait was abandoned.
     *
     * @param keepFree the number of slots that must stay free
     * @param shouldAbort polled while no slot is free; true abandons the wait
     */
    private boolean claimAndPublish(int keepFree, BooleanSupplier shouldAbort, Consumer<ShareEvent> fill) {
        while (!isStopped()) {
            long sequence = tryNext(keepFree);
            if (sequence >= 0) {
                fill.accept(ring.get(sequence));
                ring.publish(sequence);
                wake(); // A found block's record must not wait for the end of an event loop's iteration.
                return !closed; // close() may already have passed this slot while failing the pending events.
            }
            if (shouldAbort.getAsBoolean()) {
                return false;
            }
            LockSupport.parkNanos(WAIT_STEP_NS);
        }
        return false;
    }

    /** Wakes the stages, regardless of holds. */
    private void wake() {
        Optional.ofNullable(blockingStrategy).ifPresent(PatientWaitStrategy::wake);
    }

    /** Halts all stages, so that nothing is credited or acknowledged after a failure, and reports the error once. */
    private void fail(String where, Throwable error) {
        if (failed.compareAndSet(false, true)) {
            halt();
            errors.onError(where, error, true);
        }
    }

    private void halt() {
        processors.forEach(RingConsumer::halt);
        wake();
    }

    /**
     * Claims a slot for a share without blocking; -1 if none is free.
     *
     * @param isBlock whether it may use reserved slots, because the ledger must see this share before its block's
     *     record
     */
    long tryNextForShare(boolean isBlock) {
        return tryNext(isBlock ? recordOnlySlots : reservedSlots);
    }

    /**
     * Claims a slot if more than {@code keepFree} are free, or returns -1. Concurrent callers may each take one slot
     * too many.
     */
    private long tryNext(int keepFree) {
        try {
            return ring.hasAvailableCapacity(keepFree + 1) ? ring.tryNext() : -1;
        } catch (InsufficientCapacityException e) {
            return -1;
        }
    }

    /**
     * Waits until everything that is in the ring now has passed the last stage and reached the ledger.
     *
     * @return false on timeout
     */
    public boolean drain(long timeoutMs) {
        long cursor = ring.getCursor();
        return await(() -> (lastStageSequence.get() >= cursor && backlog.isEmpty()) || failed.get(), timeoutMs)
                && !failed.get();
    }

    /** Polls until a condition holds. Returns false on timeout. */
    static boolean await(BooleanSupplier done, long timeoutMs) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        while (!done.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            LockSupport.parkNanos(WAIT_STEP_NS);
        }
        return true;
    }

    /** Stops the threads. Events that are still in the ring buffer are not processed. */
    @Override
    public void close() {
        closed = true;
        halt();
        Threads.joinAll(threads, JOIN_TIMEOUT_MS);
        backlog.close(JOIN_TIMEOUT_MS);
        accounting.stopReadingAhead();
        merged.forEach(mergedLedger -> mergedLedger.books().stopReadingAhead());
        for (long s = lastStageSequence.get() + 1; s <= ring.getCursor(); s++) {
            ring.get(s).abandon(new IllegalStateException("the pipeline is closed"));
        }
    }

    /**
     * Runs several stages on one thread. Each stage processes the whole batch, including its end-of-batch work, before
     * the next stage starts. The Disruptor frees the batch's slots after the last stage.
     */
    private final class StageGroup implements RingConsumer.Handler {
        private final List<Stage> stages;
        private long batchStart = -1;

        private StageGroup(List<Stage> stages) {
            this.stages = List.copyOf(stages);
        }

        @Override
        public void onEvent(ShareEvent event, long sequence, boolean endOfBatch) {
            if (batchStart < 0) {
                batchStart = sequence;
            }
            // A failed stage's sequence still advances, and the following stages must not mistake that for success.
            if (!endOfBatch || failed.get()) {
                return;
            }
            for (int s = 0; s < stages.size(); s++) {
                Stage stage = stages.get(s);
                PipelineStageEvent recording = FlightEvents.begin(PipelineStageEvent::beginIfWanted);
                for (long i = batchStart; i <= sequence; i++) {
                    stage.onEvent(ring.get(i));
                }
                stage.onBatchEnd();
                if (recording != null) {
                    recording.end(stage.getClass().getSimpleName(), batchStart, (int) (sequence - batchStart + 1));
                }
            }
            batchStart = -1;
        }

        @Override
        public void onShutdown() {
            stages.forEach(Stage::onEnd);
        }
    }
}
