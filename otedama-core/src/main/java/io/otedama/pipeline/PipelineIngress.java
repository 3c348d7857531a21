package io.otedama.pipeline;

import io.otedama.annotation.Internal;
import io.otedama.job.CustomJobs;
import io.otedama.job.ExtranonceAllocator;
import io.otedama.job.Job;
import io.otedama.job.JobTable;
import io.otedama.memory.MemoryBudget;
import io.otedama.pow.ProofOfWork;
import io.otedama.security.Guard;
import io.otedama.session.ClientCensus;
import io.otedama.session.IngressLane;
import io.otedama.session.LineProtocol;
import io.otedama.session.MinerIngress;
import io.otedama.session.ReplyQueue;
import io.otedama.session.SessionTerms;
import io.otedama.session.ShareLoad;
import io.otedama.spi.JobListener;
import io.otedama.spi.MetricsSink;
import io.otedama.spi.MiningJob;
import io.otedama.spi.PoolClock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The engine's implementation of {@link MinerIngress}, through which front ends receive jobs and submit shares.
 * Thread-safe.
 */
@Internal
public final class PipelineIngress implements MinerIngress {
    // State shared by all lanes.
    final SharePipeline pipeline;
    final SessionTerms terms;
    final JobTable jobs;
    final ExtranonceAllocator extranonces;
    final ProofOfWork algorithm;
    final ShareLoad load = new Load();
    final AtomicInteger parked = new AtomicInteger();
    volatile boolean stopping;

    private final ClientCensus clients = new ClientCensus();
    private final MetricsSink metrics;
    private volatile @Nullable CustomJobs customJobs;
    private volatile @Nullable Guard guard;
    private volatile @Nullable MemoryBudget memory;
    private volatile boolean wideExtranonces = true;
    private volatile @Nullable PuzzleVerifier verifier;
    private volatile @Nullable LineProtocol lineProtocol;
    private final List<JobListener> listeners = new CopyOnWriteArrayList<>();

    public PipelineIngress(
            SharePipeline pipeline,
            SessionTerms terms,
            JobTable jobs,
            ExtranonceAllocator extranonces,
            ProofOfWork algorithm,
            MetricsSink metrics) {
        this.pipeline = pipeline;
        this.terms = terms.on(algorithm.name());
        this.jobs = jobs;
        this.extranonces = extranonces;
        this.algorithm = algorithm;
        this.metrics = metrics;
    }

    /** Sets the pool's guard (rate limiter and ban manager). Call before the first front end is attached. */
    public void protect(Guard poolGuard) {
        guard = poolGuard;
    }

    @Override
    public Guard guard() {
        Guard current = guard;
        return current == null ? MinerIngress.super.guard() : current;
    }

    /** Sets the pool's memory budget. Call before the first front end is attached. */
    @SuppressWarnings("exports") // only other packages of this module use it
    public void chargeTo(MemoryBudget budget) {
        memory = budget;
    }

    @Override
    @SuppressWarnings("exports") // as in the interface
    public MemoryBudget memoryBudget() {
        MemoryBudget current = memory;
        return current == null ? MinerIngress.super.memoryBudget() : current;
    }

    /** Allows miners to submit custom jobs of their own. Call before the first front end is attached. */
    public void offer(@Nullable CustomJobs jobs) {
        customJobs = jobs;
    }

    @Override
    public @Nullable CustomJobs customJobs() {
        return customJobs;
    }

    /** Disallows extranonces that would lengthen the coinbase. Call before the first front end is attached. */
    public void refuseWideExtranonces() {
        wideExtranonces = false;
    }

    @Override
    public boolean allowsWideExtranonces() {
        return wideExtranonces;
    }

    @Override
    public IngressLane openLane(ReplyQueue replies) {
        PuzzleVerifier puzzleVerifier = verifier;
        return puzzleVerifier == null ? new PipelineLane(this, replies) : new PuzzleLane(this, puzzleVerifier, replies);
    }

    /** Switches to a coin family's protocol and starts its verifier threads. Call before attaching a front end. */
    public void serveFamily(LineProtocol protocol, int verifierThreads) {
        lineProtocol = protocol;
        verifier = new PuzzleVerifier(pipeline, terms.clock(), verifierThreads);
    }

    @Override
    public @Nullable LineProtocol lineProtocol() {
        return lineProtocol;
    }

    /** Stops a coin family's verifier threads, after waiting up to the time-out for the shares that they hold. */
    public void stopVerifying(long timeoutMs) {
        PuzzleVerifier puzzleVerifier = verifier;
        if (puzzleVerifier != null) {
            awaitUnparked(timeoutMs);
            puzzleVerifier.close();
        }
    }

    @Override
    public void addJobListener(JobListener listener) {
        listeners.add(listener);
    }

    /** Notifies every front end of a job, even if one of them throws. Call it only on the job thread. */
    public void announce(Job job) {
        for (JobListener listener : listeners) {
            try {
                listener.onJob(job);
            } catch (RuntimeException | Error e) {
                pipeline.errors.onError("job listener " + listener.getClass().getName(), e, false);
            }
        }
    }

    /** Rejects new connections and shares from now on. Shares that solve a block are still submitted. */
    public void stopAccepting() {
        stopping = true;
    }

    /** Waits until the event loops have moved every parked share into the ring buffer. Returns false on timeout. */
    public boolean awaitUnparked(long timeoutMs) {
        return SharePipeline.await(() -> parked() <= 0 || pipeline.isStopped(), timeoutMs);
    }

    /** Returns the number of shares that wait for a verifier thread or for room in the ring buffer. */
    public int parked() {
        PuzzleVerifier puzzleVerifier = verifier;
        return parked.get() + (puzzleVerifier == null ? 0 : puzzleVerifier.unfinished());
    }

    /** Returns the counts of open sessions by the client software that they report. */
    public ClientCensus clients() {
        return clients;
    }

    /** Returns the number of open sessions. */
    public int connections() {
        return pipeline.sessions.get();
    }

    @Override
    public @Nullable MiningJob currentJob() {
        return jobs.newest();
    }

    @Override
    public int replyCapacity() {
        return pipeline.ringSize();
    }

    @Override
    public boolean allowsVersionRolling() {
        return terms.versionMask() != 0;
    }

    @Override
    public PoolClock clock() {
        return terms.clock();
    }

    @Override
    public MetricsSink metrics() {
        return metrics;
    }

    private final class Load implements ShareLoad {
        @Override
        public boolean isBacklogged() {
            return pipeline.isFull()
                    || pipeline.isStuck()
                    || pipeline.verifierLoad.isOverloaded(terms.clock().nanoTime());
        }

        @Override
        public boolean isExpensive() {
            return pipeline.validatesInRing() || rejectsExcess();
        }

        @Override
        public boolean rejectsExcess() {
            return verifier != null;
        }

        @Override
        public long minShareIntervalNs(long nowNs) {
            return pipeline.verifierLoad.minShareIntervalNs(nowNs);
        }

        @Override
        public void onSessionLimited() {
            pipeline.verifierLoad.onSessionLimited();
        }
    }
}
