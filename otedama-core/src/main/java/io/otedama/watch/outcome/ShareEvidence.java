package io.otedama.watch.outcome;

import io.otedama.chain.ShareTarget;
import io.otedama.job.Job;
import io.otedama.job.UpstreamWork;
import io.otedama.pipeline.ShareObserver;
import io.otedama.session.MinerSession;
import io.otedama.session.Worker;
import io.otedama.share.ShareCandidate;
import io.otedama.share.ShareVerdict;
import io.otedama.watch.outcome.WorkerTally.Loss;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Collects what miners' shares prove, by worker and by upstream. This is the only part of the checks that runs for each
 * share. Thread-safe; allocates only for a worker that has been idle.
 *
 * <p>A rejected share counts as lost work if its hash meets its target and it is not a repeat. A stale share counts
 * only if the miner had not been sent a newer job, so neither ordinary nor deliberate lateness is evidence.
 */
public final class ShareEvidence implements ShareObserver {
    private static final int MIN_SWEEP_GAP = 64;

    private final int maxWorkers;
    private final Map<String, UpstreamTally> upstreams = new ConcurrentHashMap<>();
    private final ReplayFilter replays = new ReplayFilter();
    private final LongAdder acceptedShares = new LongAdder();
    private final DoubleAdder acceptedWork = new DoubleAdder();

    // Guarded by this.
    private Map<Worker, WorkerTally> newWorkers = new LinkedHashMap<>();
    private int trackedWorkers;
    private int sweepAtSize = MIN_SWEEP_GAP;

    /** @param maxWorkers the maximum number of workers tracked at a time; the shares of further workers are ignored */
    public ShareEvidence(int maxWorkers) {
        this.maxWorkers = maxWorkers;
    }

    @Override
    public void onHashed(MinerSession session, Worker worker, ShareCandidate share, double hash, ShareVerdict verdict) {
        Job job = share.job;
        ShareTarget target = share.target;
        if (job == null || target == null) {
            return;
        }
        double work = Hashes.of(target.work());
        boolean isNewestWork = !job.isSelectedByMiner() && !session.hasReplacementFor(job);
        if (verdict.isAccepted()) {
            WorkerTally tally = tallyOf(worker);
            if (tally != null) {
                tally.onAccepted(job, isNewestWork, session.clientClass(), work, hash * work);
            }
            acceptedShares.increment();
            acceptedWork.add(work);
            countForUpstream(job.upstream(), work, hash);
            return;
        }
        Loss reason = lossOf(verdict, isNewestWork);
        if (reason != null && hash * work <= 1 && replays.add(share.headerHash)) {
            onLost(worker, reason, work, isNewestWork ? job : null);
        } else if (isInvalid(verdict) && worker.attachment() instanceof WorkerTally tally) {
            tally.onInvalid();
        }
    }

    @Override
    public void onUnverified(Worker worker, ShareTarget target, ShareVerdict verdict) {
        Loss reason = lossOf(verdict, true);
        if (reason != null) {
            onLost(worker, reason, Hashes.of(target.work()), null);
        }
    }

    private void onLost(Worker worker, Loss reason, double work, @Nullable Job newestWork) {
        WorkerTally tally = tallyOf(worker);
        if (tally != null) {
            tally.onLost(reason, work);
            if (newestWork != null) {
                tally.onNewestWork(newestWork);
            }
        }
    }

    /** Returns the kind of loss, or null if the miner is at fault or no work was lost. */
    private static @Nullable Loss lossOf(ShareVerdict verdict, boolean isNewestWork) {
        return switch (verdict) {
            case DUPLICATE, LOW_DIFFICULTY, WRONG_RESULT, BAD_WORKER_NAME, UNAUTHORIZED, STOPPING -> null;
            case OVERLOADED -> Loss.DROPPED;
            case STALE, NO_WORK, JOB_NOT_FOUND -> isNewestWork ? Loss.EXPIRED : null;
            case TIME_TOO_OLD, TIME_TOO_NEW, BAD_VERSION_BITS -> Loss.INVALID_HEADER;
            default -> Loss.REJECTED;
        };
    }

    private static boolean isInvalid(ShareVerdict verdict) {
        return verdict == ShareVerdict.DUPLICATE
                || verdict == ShareVerdict.LOW_DIFFICULTY
                || verdict == ShareVerdict.WRONG_RESULT;
    }

    private void countForUpstream(@Nullable UpstreamWork upstream, double work, double hash) {
        ShareTarget target = upstream == null ? null : upstream.shareTarget();
        if (upstream != null && target != null) {
            tallyOf(upstream.source()).onAccepted(work, hash, Hashes.of(target.work()));
        }
    }

    private @Nullable WorkerTally tallyOf(Worker worker) {
        return worker.attachment() instanceof WorkerTally tally ? tally : track(worker);
    }

    private synchronized @Nullable WorkerTally track(Worker worker) {
        if (worker.attachment() == null && trackedWorkers < maxWorkers) {
            WorkerTally tally = new WorkerTally();
            worker.attach(tally);
            newWorkers.put(worker, tally);
            trackedWorkers++;
            dropEvicted();
        }
        return (WorkerTally) worker.attachment();
    }

    /** Names can come and go much faster than they are evaluated. Each sweep is paid for by the growth since the last. */
    private void dropEvicted() {
        int size = newWorkers.size();
        if (size >= sweepAtSize) {
            newWorkers.keySet().removeIf(Worker::isEvicted);
            trackedWorkers -= size - newWorkers.size();
            sweepAtSize = newWorkers.size() + Math.max(MIN_SWEEP_GAP, newWorkers.size() / 8);
        }
    }

    UpstreamTally tallyOf(String upstream) {
        UpstreamTally tally = upstreams.get(upstream);
        return tally != null ? tally : upstreams.computeIfAbsent(upstream, key -> new UpstreamTally());
    }

    /** Returns the workers that have become active since the last call. */
    synchronized Map<Worker, WorkerTally> takeNewWorkers() {
        Map<Worker, WorkerTally> drained = newWorkers;
        newWorkers = new LinkedHashMap<>();
        sweepAtSize = MIN_SWEEP_GAP;
        return drained;
    }

    synchronized void forget(Worker worker) {
        worker.attach(null);
        trackedWorkers--;
    }

    /** Clears the replay filter. Call it when the pool switches to a new block. */
    void onNewBlock() {
        replays.clear();
    }

    /** Returns the number of shares that were acknowledged in this run. */
    public long acceptedShares() {
        return acceptedShares.sum();
    }

    /** Returns the expected hashes of those shares. */
    public double acceptedWork() {
        return acceptedWork.sum();
    }
}
