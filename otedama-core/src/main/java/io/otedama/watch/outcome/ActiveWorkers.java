package io.otedama.watch.outcome;

import io.otedama.spi.ClientClass;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The workers that have recently sent valid shares, each with its state in the outcome checks. Not thread-safe. */
final class ActiveWorkers {
    /** How long an idle worker is remembered. */
    private static final long IDLE_TIMEOUT_NS = TimeUnit.HOURS.toNanos(1);

    /** The time constant of a worker's recent work. */
    private static final double RECENT_WORK_DECAY_NS = (double) TimeUnit.HOURS.toNanos(1);

    /**
     * The fraction of the pool's work that a miner would have to sacrifice to degrade the pool's health deliberately.
     */
    private static final double MATERIAL_FRACTION = 0.01;

    /** The fraction of the pool's work above which a firmware class is considered likely to find a block. */
    private static final double LIKELY_FINDER_FRACTION = 0.1;

    private final ShareEvidence evidence;
    private final List<ActiveWorker> workers = new ArrayList<>();
    private double recentWork;

    ActiveWorkers(ShareEvidence evidence) {
        this.evidence = evidence;
    }

    /** Collects the shares received since the last call, which was {@code elapsedNs} ago. */
    void update(long nowNs, long elapsedNs) {
        double decay = Math.exp(-elapsedNs / RECENT_WORK_DECAY_NS);
        recentWork = 0;
        evidence.takeNewWorkers().forEach((worker, tally) -> workers.add(new ActiveWorker(worker, tally, nowNs)));
        workers.removeIf(active -> {
            active.update(nowNs, decay);
            boolean isExpired =
                    active.idleNs(nowNs) > IDLE_TIMEOUT_NS || active.worker().isEvicted();
            if (isExpired) {
                evidence.forget(active.worker());
            } else {
                recentWork += active.recentWork();
            }
            return isExpired;
        });
    }

    List<ActiveWorker> all() {
        return workers;
    }

    /** Returns whether this much {@linkplain ActiveWorker#recentWork recent work} matters to the pool as a whole. */
    boolean isMaterial(double work) {
        return work >= MATERIAL_FRACTION * recentWork;
    }

    /** Returns the smallest coinbase size that a block is likely to be limited to; null without miners. */
    @Nullable
    ClientClass likelyFinder() {
        Map<ClientClass, Double> byClass = new EnumMap<>(ClientClass.class);
        workers.forEach(worker -> byClass.merge(worker.clientClass(), worker.recentWork(), Double::sum));
        double work = 0;
        for (Map.Entry<ClientClass, Double> entry : byClass.entrySet()) {
            work += entry.getValue();
            if (work >= LIKELY_FINDER_FRACTION * recentWork) {
                return entry.getKey();
            }
        }
        return null;
    }
}
