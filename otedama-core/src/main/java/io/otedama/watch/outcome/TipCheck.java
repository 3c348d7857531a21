package io.otedama.watch.outcome;

import io.otedama.chain.Hash256;
import io.otedama.internal.Plurals;
import io.otedama.internal.RecentMap;
import io.otedama.session.Worker;
import io.otedama.watch.outcome.TipWitnesses.View;
import io.otedama.watch.outcome.TipWitnesses.Witness;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the jobs on which miners submit shares build on the best known tip. Not thread-safe.
 *
 * <p>A share is late if a better tip was known for {@link #GRACE_NS} before the period in which it arrived, and still
 * is. An upstream's claim is a better tip only if a second upstream makes the same one, or if the miners' tip is older
 * than chance allows.
 */
final class TipCheck {
    /** Longer than both block propagation and a failover. */
    private static final long GRACE_NS = TimeUnit.MINUTES.toNanos(2);

    /** How long a worker counts as being on an outdated block after its last share there. */
    private static final long LAG_EXPIRY_NS = TimeUnit.MINUTES.toNanos(30);

    /** Only one block in 22,000 remains the tip for this many average block intervals. */
    private static final int IMPROBABLE_INTERVALS = 10;

    /** Test chains and fast chains have longer gaps than their block interval suggests. */
    private static final long MIN_IMPROBABLE_AGE_NS = TimeUnit.HOURS.toNanos(1);

    /** An upstream that claims a greater lead is taken to be mining another chain. */
    private static final int MAX_CLAIMED_LEAD = 1_000;

    private static final int MAX_RECENT_TIPS = 64;

    private final CheckedCoin coin;
    private final ActiveWorkers workers;
    private final long improbableAgeNs;

    /** Oldest first. Only the first may be older than the grace period. */
    private final Deque<Observation> observations = new ArrayDeque<>();

    private final Map<Hash256, Long> firstMinedNs = RecentMap.byUse(MAX_RECENT_TIPS);
    private final Map<ActiveWorker, Lag> lagging = new HashMap<>();

    private record Observation(long atNs, View view) {}

    /**
     * A worker's outdated tip.
     *
     * @param work the work done on outdated blocks since the worker fell behind
     */
    private record Lag(ChainTip tip, double work) {}

    TipCheck(CheckedCoin coin, ActiveWorkers workers) {
        this.coin = coin;
        this.workers = workers;
        long intervalNs = TimeUnit.SECONDS.toNanos(coin.chain().rules().blockSeconds());
        this.improbableAgeNs = Math.max(MIN_IMPROBABLE_AGE_NS, IMPROBABLE_INTERVALS * intervalNs);
    }

    /** Evaluates the workers' latest period, which started with the previous call. */
    List<Finding> evaluate(long nowNs, View view) {
        Observation now = new Observation(nowNs, view);
        Observation settled = settledBeforePeriod();
        observations.addLast(now);
        Map<Hash256, Boolean> lateBlocks = new HashMap<>();
        for (ActiveWorker worker : workers.all()) {
            Period period = worker.period();
            if (period.tip == null) {
                continue;
            }
            Boolean isLate = lateBlocks.get(period.tip);
            if (isLate == null) {
                isLate = isLate(new ChainTip(period.tip, period.tipHeight), settled, now);
                lateBlocks.put(period.tip, isLate);
            }
            if (isLate) {
                Lag previous = lagging.get(worker);
                double work = period.work + (previous == null ? 0 : previous.work());
                lagging.put(worker, new Lag(new ChainTip(period.tip, period.tipHeight), work));
            } else {
                lagging.remove(worker);
            }
        }
        lagging.entrySet()
                .removeIf(lag -> lag.getKey().idleNs(nowNs) > LAG_EXPIRY_NS
                        || witnessAhead(lag.getValue().tip(), now) == null);
        return lagging.isEmpty() ? List.of() : List.of(finding(now));
    }

    /** Returns the newest observation that was older than the grace period when the period began, or null. */
    private @Nullable Observation settledBeforePeriod() {
        if (observations.isEmpty()) {
            return null;
        }
        long latestNs = observations.getLast().atNs() - GRACE_NS;
        Observation settled = null;
        while (latestNs - observations.getFirst().atNs() >= 0) {
            settled = observations.removeFirst();
        }
        if (settled != null) {
            observations.addFirst(settled);
        }
        return settled;
    }

    private boolean isLate(ChainTip tip, @Nullable Observation settled, Observation now) {
        firstMinedNs.putIfAbsent(tip.block(), now.atNs());
        return settled != null
                // After a rollback, the earlier best tip may be invalid.
                && settled.view().rollbacks() == now.view().rollbacks()
                && witnessAhead(tip, settled) != null
                && witnessAhead(tip, now) != null;
    }

    /** Returns a witness of a better tip, or null if there is none. */
    private @Nullable Witness witnessAhead(ChainTip mined, Observation observation) {
        View view = observation.view();
        Witness best = view.best();
        int height = view.heights().getOrDefault(mined.block(), mined.height());
        if (best != null && (view.replaced().contains(mined.block()) || isAhead(best, mined.block(), height))) {
            return best;
        }
        long ageNs = observation.atNs() - firstMinedNs.getOrDefault(mined.block(), observation.atNs());
        return view.claims().stream()
                .filter(claim ->
                        isAhead(claim, mined.block(), height) && claim.tip().height() - height <= MAX_CLAIMED_LEAD)
                .filter(claim -> ageNs > improbableAgeNs || isCorroborated(claim, view))
                .findFirst()
                .orElse(null);
    }

    private static boolean isAhead(Witness witness, Hash256 block, int height) {
        return height >= 0
                && witness.tip().height() > height
                && !witness.tip().block().equals(block);
    }

    private static boolean isCorroborated(Witness claim, View view) {
        return view.claims().stream()
                        .filter(other -> other.tip().equals(claim.tip()))
                        .count()
                > 1;
    }

    private Finding finding(Observation now) {
        Map<Worker, Long> values = new HashMap<>();
        lagging.forEach((worker, lag) -> values.put(worker.worker(), coin.valueOf(lag.work())));
        long atStake =
                coin.valueOf(lagging.values().stream().mapToDouble(Lag::work).sum());
        ChainTip oldest = lagging.values().stream()
                .map(Lag::tip)
                .min(Comparator.comparingInt(ChainTip::height))
                .orElseThrow();
        Witness ahead = Objects.requireNonNull(witnessAhead(oldest, now));
        String detail = Plurals.count(lagging.size(), "worker builds", "workers build") + " on block " + oldest.block()
                + ", while " + ahead.name()
                + " is at block " + ahead.tip().block() + " of height "
                + ahead.tip().height()
                + "; the wasted work is worth about " + coin.format(atStake) + " so far";
        double recentWork =
                lagging.keySet().stream().mapToDouble(ActiveWorker::recentWork).sum();
        return Finding.ofWorkers(Problem.STALE_TIP, detail, atStake, values, workers.isMaterial(recentWork));
    }
}
