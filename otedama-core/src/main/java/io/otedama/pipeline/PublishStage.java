package io.otedama.pipeline;

import io.otedama.chain.ShareTarget;
import io.otedama.chain.Work;
import io.otedama.job.Job;
import io.otedama.metrics.WorkerStatistics;
import io.otedama.session.Worker;
import io.otedama.share.ShareVerdict;
import io.otedama.spi.BestShareRecord;
import io.otedama.spi.PoolClock;
import io.otedama.spi.ShareRecord;
import java.util.function.Supplier;

/** The last pipeline stage: updates metrics and hashrates, and clears the ring buffer slot. */
final class PublishStage implements Stage {
    private final PipelineMetrics metrics;
    private final PoolClock clock;
    private final Supplier<ShareObserver> observer;
    private long batchNs;
    private boolean clockRead;

    PublishStage(PipelineMetrics metrics, PoolClock clock, Supplier<ShareObserver> observer) {
        this.metrics = metrics;
        this.clock = clock;
        this.observer = observer;
    }

    @Override
    public void onEvent(ShareEvent event) {
        if (event.kind == ShareEvent.Kind.SHARE) {
            publishShare(event);
        } else if (event.kind == ShareEvent.Kind.RECORD) {
            metrics.records.increment();
        } else if (event.remote != null) {
            publishRemote(event.remote);
        }
        event.clear();
    }

    /** Returns the time, reading the clock once per batch: its responses are sent together. */
    private long nowNs() {
        if (!clockRead) {
            clockRead = true;
            batchNs = clock.nanoTime();
        }
        return batchNs;
    }

    @Override
    public void onBatchEnd() {
        clockRead = false;
    }

    private void publishShare(ShareEvent event) {
        metrics.count(event.verdict);
        metrics.shareLatency.record(nowNs() - event.receivedNs);
        Worker worker = event.worker;
        ShareTarget target = event.candidate.target;
        if (worker == null) {
            return;
        }
        if (event.session != null) {
            double hash = ProofHashes.fraction(event.candidate);
            observer.get().onHashed(event.session, worker, event.candidate, hash, event.verdict);
        }
        publishBestShares(event, worker.statistics());
        Job job = event.candidate.job;
        if (event.verdict.isAccepted() && target != null && job != null) {
            Work work = job.credit(target).work();
            long shareMillis = event.shareRecord.epochMillis();
            worker.statistics()
                    .accepted(shareMillis, work.hi(), work.lo(), event.shareRecord.bits(), event.candidate.isBlock);
            worker.setRegion("");
            metrics.poolHashrate.add(shareMillis, work.hi(), work.lo());
        } else {
            worker.statistics().rejected(event.verdict.reason());
        }
        worker.release(); // Last, because it may evict the worker with the totals that it has then.
    }

    private void publishRemote(RemoteBatch batch) {
        for (RemoteBatch.Item item : batch.journaledItems()) {
            Worker worker = item.worker();
            if (worker != null && item.record() instanceof ShareRecord share) {
                metrics.count(ShareVerdict.ACCEPTED);
                metrics.poolHashrate.add(share.epochMillis(), share.workHi(), share.workLo());
                worker.onJournaledShare(share, batch.server());
            } else if (worker != null && item.record() instanceof BestShareRecord best) {
                worker.statistics().bestShare(best.difficulty(), best.epochMillis());
            }
        }
    }

    private static void publishBestShares(ShareEvent event, WorkerStatistics statistics) {
        for (int i = 0; i < event.preceding.size(); i++) {
            if (event.preceding.get(i) instanceof BestShareRecord best) {
                statistics.bestShare(best.difficulty(), best.epochMillis());
            }
        }
    }
}
