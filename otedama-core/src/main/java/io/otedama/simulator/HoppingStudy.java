package io.otedama.simulator;

import io.otedama.simulator.RunOutcome.Account;
import io.otedama.simulator.SchemeReport.Hopper;
import io.otedama.simulator.SchemeReport.Trial;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * Estimates what pool hoppers gain in an established pool.
 *
 * <p>Every hopper is paired with one who mines at exactly the other times. The pool's hashrate is thus constant and no hopper
 * changes the blocks, so one run can carry all of them, and their gains are those of miners too small to affect the pool. They
 * are compared with a steady miner of the same hashrate in the same run.
 */
final class HoppingStudy {
    /** The part of the pool's hashrate that each pair, and the steady miner, has. */
    private static final double HASHRATE_PART = 0.05;

    /** Rosenfeld's optimum against a proportional pool is 0.435. */
    private static final List<Double> ROUND_THRESHOLDS = List.of(0.1, 0.25, 0.435, 0.7, 1.0, 1.5);

    private static final List<Double> QUARTERS = List.of(0.25, 0.5, 0.75);

    private static final int STEADY = 0;

    private final List<Candidate> candidates = new ArrayList<>();
    private final List<Participant> participants = new ArrayList<>();
    private final double hashrate;
    private final Runs runs;

    private record Candidate(Strategy strategy, double threshold, int account) {}

    HoppingStudy(SchemeRunner runner) {
        Scenario scenario = runner.scenario();
        NetworkSchedule network = scenario.network();
        hashrate = scenario.hashrate() * HASHRATE_PART;
        participants.add(Participant.steady(hashrate));
        for (double blocks : ROUND_THRESHOLDS) {
            addPair(
                    Strategy.EARLY_IN_ROUND,
                    Strategy.LATE_IN_ROUND,
                    blocks,
                    new Presence.EarlyInRound(blocks, scenario));
        }
        if (network.changesDifficulty()) {
            for (double part : QUARTERS) {
                Presence presence = new Presence.AfterRetarget(Math.round(part * network.retargetMillis()), network);
                addPair(Strategy.AFTER_RETARGET, Strategy.BEFORE_RETARGET, part, presence);
            }
        }
        for (double fees : feeThresholds(network.sortedFees())) {
            addPair(Strategy.HIGH_FEES, Strategy.LOW_FEES, fees, new Presence.FeesAbove((long) fees));
        }
        int pairs = candidates.size() / 2;
        participants.add(Participant.steady(scenario.hashrate() - (pairs + 1) * hashrate));
        runs = runner.run(List.copyOf(participants), true);
    }

    /** Returns the quartiles that some fees exceed, or the lowest fees if there is no such quartile. */
    private static double[] feeThresholds(long[] sortedFees) {
        long highest = sortedFees[sortedFees.length - 1];
        DoubleStream quartiles = QUARTERS.stream().mapToDouble(part -> {
            long fees = sortedFees[(int) (part * (sortedFees.length - 1))];
            return fees < highest ? fees : sortedFees[0];
        });
        return quartiles.filter(fees -> fees < highest).distinct().sorted().toArray();
    }

    private void addPair(Strategy strategy, Strategy opposite, double threshold, Presence presence) {
        candidates.add(new Candidate(strategy, threshold, participants.size()));
        participants.add(new Participant(hashrate, presence));
        candidates.add(new Candidate(opposite, threshold, participants.size()));
        participants.add(new Participant(hashrate, new Presence.Opposite(presence)));
    }

    Hopper best() {
        return hopper(choose(candidates));
    }

    List<Hopper> hoppers() {
        return candidates.stream()
                .map(Candidate::strategy)
                .distinct()
                .map(strategy -> hopper(choose(candidatesOf(strategy))))
                .toList();
    }

    private Candidate choose(List<Candidate> among) {
        return among.stream()
                .max(Comparator.comparingDouble(
                        candidate -> gain(candidate, runs.firstHalf()).value()))
                .orElseThrow();
    }

    private Hopper hopper(Candidate chosen) {
        List<Trial> trials = candidatesOf(chosen.strategy()).stream()
                .map(candidate -> new Trial(candidate.threshold(), gain(candidate, runs)))
                .toList();
        return new Hopper(chosen.strategy(), chosen.threshold(), gain(chosen, runs.secondHalf()), trials);
    }

    private List<Candidate> candidatesOf(Strategy strategy) {
        return candidates.stream()
                .filter(candidate -> candidate.strategy() == strategy)
                .toList();
    }

    /**
     * The hopper's gain is what it earns here beyond the steady miner's rate for the same expected value, relative to the
     * steady miner's earnings. That rate is itself an estimate, so its error is added to each run (the delta method).
     */
    private static Estimate gain(Candidate candidate, Runs runs) {
        double[] steady = runs.ofAccount(STEADY, Account::earned);
        double steadyValue = Statistics.average(runs.ofAccount(STEADY, Account::expectedValue));
        double[] presence = runs.ofAccount(candidate.account(), account -> account.expectedValue() / steadyValue);
        double meanPresence = Statistics.average(presence);
        double meanSteady = Statistics.average(steady);
        double[] earned = runs.ofAccount(candidate.account(), Account::earned);
        double[] extra = new double[runs.count()];
        for (int run = 0; run < extra.length; run++) {
            extra[run] = earned[run] - meanPresence * steady[run] - (presence[run] - meanPresence) * meanSteady;
        }
        Estimate gain = Runs.gain(extra, steady);
        return isRarelyPaid(candidate.account(), runs) || isRarelyPaid(STEADY, runs)
                ? Estimate.around(gain.value(), Double.POSITIVE_INFINITY)
                : gain;
    }

    /** A miner whose pay is a rare event, as under solo, looks like a sure loser in runs that happen to lack it. */
    private static boolean isRarelyPaid(int account, Runs runs) {
        long paid = Statistics.countPositive(runs.ofAccount(account, Account::earned));
        return paid
                < Math.min(
                        Statistics.MIN_EVENTS,
                        Statistics.countPositive(runs.ofAccount(account, Account::expectedValue)));
    }
}
