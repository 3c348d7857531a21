package io.otedama.watch.outcome;

import io.otedama.internal.Plurals;
import io.otedama.session.Worker;
import io.otedama.upstream.SourceSwitch.UpstreamState;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the work which shares prove is credited, for each worker, the pool and each upstream. Not thread-safe.
 *
 * <p>Invalid shares, duplicates and shares for a job that the pool no longer has do not count, and a stale share counts
 * only if the miner had not been sent a newer job. Work below a hardware floor is proved by the hashes of the miner's
 * other shares.
 *
 * <p>The losses are valid shares that the pool or an upstream rejects, work that is credited below its difficulty or under no
 * scheme, and work that is lost to a hardware floor or on the way from a regional server. A floor cannot be seen among several
 * devices that share a worker name.
 *
 * <p>A loss of 30% takes 14 minutes or 55 shares to detect, whichever is longer. A loss that a miner could cause on
 * purpose degrades health only from 1% of the pool's work; below that, the miner's page shows it.
 */
final class CreditCheck {
    /** Losses that a miner can inflict on itself. They degrade health only if they are material to the pool. */
    private static final Set<Problem> SELF_INFLICTABLE =
            Set.of(Problem.DROPPED, Problem.EXPIRED, Problem.INVALID_HEADER, Problem.HARDWARE_FLOOR, Problem.CAPPED);

    private final CheckedCoin coin;
    private final ShareEvidence evidence;
    private final ActiveWorkers workers;

    /** Detects a loss that is spread over many workers long before their individual tests do. */
    private final GapTest poolGap = new GapTest();

    private final Map<String, UpstreamCredit> upstreams = new TreeMap<>();

    CreditCheck(CheckedCoin coin, ShareEvidence evidence, ActiveWorkers workers) {
        this.coin = coin;
        this.evidence = evidence;
        this.workers = workers;
    }

    /**
     * Evaluates the workers' latest period.
     *
     * @param creditReader reads the credit of the workers with these ids; returns null if the ledger does not respond
     */
    List<Finding> evaluate(
            long nowNs, Function<int[], @Nullable CreditReading> creditReader, List<UpstreamState> upstreamStates) {
        List<ActiveWorker> active = workers.all();
        compareWithLedger(
                nowNs,
                active,
                creditReader.apply(
                        active.stream().mapToInt(worker -> worker.worker().id()).toArray()));
        for (UpstreamState state : upstreamStates) {
            upstreams
                    .computeIfAbsent(state.name(), key -> new UpstreamCredit())
                    .add(nowNs, evidence.tallyOf(state.name()).take(), state.verdicts());
        }
        List<Finding> findings = workerFindings(active);
        upstreams.forEach((name, upstream) -> {
            if (upstream.isFailing()) {
                findings.add(upstreamFinding(name, upstream, active));
            }
        });
        return findings;
    }

    private void compareWithLedger(long nowNs, List<ActiveWorker> active, @Nullable CreditReading reading) {
        boolean countsForScheme = reading == null || countsForScheme(reading);
        long shares = 0;
        double proven = 0;
        Map<Problem, Double> losses = new EnumMap<>(Problem.class);
        for (int i = 0; i < active.size(); i++) {
            ActiveWorker worker = active.get(i);
            WorkerCredit credit = worker.credit();
            credit.add(
                    nowNs,
                    worker.period(),
                    reading == null ? null : reading.totals().get(i),
                    countsForScheme);
            shares += worker.period().shares;
            proven += credit.proven();
            if (!credit.losses().isEmpty()) {
                credit.losses().forEach((problem, work) -> losses.merge(problem, work, Double::sum));
            }
        }
        poolGap.add(nowNs, shares, proven, losses);
    }

    /**
     * Whether credited work counts as earning. A pool that has never had a scheme mines for its operator, so nothing is
     * lost.
     */
    private boolean countsForScheme(CreditReading reading) {
        return reading.hasScheme() || (coin.terms() == null && (coin.keepsRewards() || !reading.hadScheme()));
    }

    private List<Finding> workerFindings(List<ActiveWorker> active) {
        Map<Problem, List<ActiveWorker>> affected = new EnumMap<>(Problem.class);
        Problem poolProblem = poolGap.isFailing() ? poolGap.mainProblem() : null;
        for (ActiveWorker worker : active) {
            GapTest gap = worker.credit().gap();
            Problem problem = gap.mainProblem();
            if (problem != null && (gap.isFailing() || problem == poolProblem)) {
                affected.computeIfAbsent(problem, key -> new ArrayList<>()).add(worker);
            }
        }
        List<Finding> findings = new ArrayList<>();
        affected.forEach((problem, affectedWorkers) -> findings.add(finding(problem, affectedWorkers)));
        return findings;
    }

    private Finding finding(Problem problem, List<ActiveWorker> affected) {
        Map<Worker, Long> values = new HashMap<>();
        double lost = 0;
        double proven = 0;
        double recentlyLost = 0;
        for (ActiveWorker worker : affected) {
            GapTest gap = worker.credit().gap();
            values.put(worker.worker(), coin.valueOf(gap.lostWork()));
            lost += gap.lostWork();
            proven += gap.lostWork() / gap.lostFraction();
            double visibleFraction = problem == Problem.HARDWARE_FLOOR ? 1 - gap.lostFraction() : 1;
            recentlyLost += worker.recentWork() / visibleFraction * gap.lostFraction();
        }
        long atStake = coin.valueOf(lost);
        String detail = percent(lost / proven) + " of the work of " + Plurals.count(affected.size(), "worker")
                + " earns nothing, about " + coin.format(atStake) + " so far";
        boolean degrades = !SELF_INFLICTABLE.contains(problem) || workers.isMaterial(recentlyLost);
        return Finding.ofWorkers(problem, detail, atStake, values, degrades);
    }

    /**
     * Describes an upstream's loss. All miners rotate through the upstreams alike, so they bear it in proportion to
     * their work.
     */
    private Finding upstreamFinding(String name, UpstreamCredit upstream, List<ActiveWorker> active) {
        long atStake = coin.valueOf(upstream.lostWork());
        double allWork = active.stream().mapToDouble(ActiveWorker::recentWork).sum();
        Map<Worker, Long> values = new HashMap<>();
        active.forEach(worker -> values.put(worker.worker(), Math.round(atStake * (worker.recentWork() / allWork))));
        String detail = "upstream " + name + " has not accepted " + percent(upstream.lostFraction())
                + " of the work for it, about " + coin.format(atStake) + " so far";
        return Finding.ofWorkers(Problem.NOT_ACCEPTED_UPSTREAM, detail, atStake, values, true);
    }

    private static String percent(double fraction) {
        return Math.round(100 * fraction) + "%";
    }
}
