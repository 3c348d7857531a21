package io.otedama.simulator;

import static io.otedama.simulator.NetworkSchedule.DAY_MILLIS;
import static io.otedama.simulator.Statistics.MIN_EVENTS;
import static io.otedama.simulator.Statistics.isCommon;

import io.otedama.payout.ReserveUse;
import io.otedama.simulator.RunOutcome.Account;
import io.otedama.simulator.RunOutcome.Sample;
import io.otedama.simulator.SchemeReport.Band;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Runs the scenario's miners, all of them honest, and estimates what they and the operator get. */
final class PopulationStudy {

    private final SchemeRunner runner;
    private final Scenario scenario;
    private final Runs runs;
    private final boolean hasEnoughBlocks;

    PopulationStudy(SchemeRunner runner) {
        this.runner = runner;
        this.scenario = runner.scenario();
        this.runs = runner.run(
                scenario.miners().stream().map(PopulationStudy::participant).toList(), scenario.established());
        this.hasEnoughBlocks = isCommon(runs.of(RunOutcome::blocks));
    }

    private static Participant participant(SimulatedMiner miner) {
        return new Participant(
                miner.hashrate(), new Presence.Between(millis(miner.fromDay()), millis(miner.untilDay())));
    }

    private static long millis(double days) {
        return Math.round(days * DAY_MILLIS);
    }

    List<SchemeReport.Miner> miners() {
        return IntStream.range(0, scenario.miners().size())
                .mapToObj(this::miner)
                .toList();
    }

    private SchemeReport.Miner miner(int number) {
        SimulatedMiner miner = scenario.miners().get(number);
        double expected = Statistics.average(runs.ofAccount(number, Account::expectedValue));
        List<double[]> luck = new ArrayList<>();
        double[] poolLuck = runs.ofAccount(number, Account::poolLuck);
        if (hasEnoughBlocks) {
            luck.add(poolLuck);
        }
        if (isCommon(runs.ofAccount(number, account -> account.hasFoundBlock() ? 1 : 0))) {
            luck.add(runs.ofAccount(number, Account::ownLuck));
        }
        double[] waits = runs.ofAccount(
                number,
                account -> account.firstCreditMillis() == SimulatedLedger.NEVER
                        ? Double.POSITIVE_INFINITY
                        : (double) account.firstCreditMillis() / DAY_MILLIS - miner.fromDay());
        return new SchemeReport.Miner(
                miner,
                Math.round(expected),
                Statistics.spread(runs.ofAccount(number, account -> account.earned() / expected), luck),
                Statistics.mean(runs.ofAccount(number, account -> account.earnedByLastDay() / expected), luck),
                Statistics.quantile(waits, 0.5));
    }

    List<Band> credited() {
        return bands(Sample::payable, Statistics.average(runs.of(RunOutcome::expectedValue)));
    }

    SchemeReport.Operator operator() {
        List<double[]> luck = hasEnoughBlocks ? List.of(runs.of(RunOutcome::poolLuck)) : List.of();
        boolean drawsOnReserve = ReserveUse.of(runner.terms()).rejectsShares()
                || runs.outcomes().stream().anyMatch(run -> run.reserve().drawdown() > 0);
        return new SchemeReport.Operator(
                Statistics.spread(runs.of(RunOutcome::feeIncome), luck),
                Statistics.spread(runs.of(run -> run.reserve().change()), luck),
                bands(Sample::reserveChange, 1),
                Statistics.mean(runs.of(RunOutcome::firstBlockPart), List.of()),
                drawsOnReserve
                        ? ReserveRisk.of(runs, runner.terms().deposit(), scenario.orphanRate(), !isFillingHybrid())
                        : null);
    }

    /** Until its window is full, a hybrid's blocks add more to the reserve than they ever will again. */
    private boolean isFillingHybrid() {
        return !scenario.established() && runner.terms().isHybrid();
    }

    private List<Band> bands(ToLongFunction<Sample> value, double unit) {
        return IntStream.rangeClosed(0, PoolRun.SAMPLES)
                .mapToObj(sample -> {
                    double[] sorted =
                            runs.of(run -> value.applyAsLong(run.samples().get(sample)) / unit);
                    Arrays.sort(sorted);
                    return new Band(
                            scenario.days() * sample / PoolRun.SAMPLES,
                            Statistics.ofSorted(sorted, 0.05),
                            Statistics.ofSorted(sorted, 0.5),
                            Statistics.ofSorted(sorted, 0.95));
                })
                .toList();
    }

    /** Returns sentences about what limits these results. */
    List<String> notes(String payout) {
        List<String> notes = new ArrayList<>();
        if (!hasEnoughBlocks) {
            notes.add("Fewer than " + MIN_EVENTS
                    + " runs have a block before the last day ends, so the results for the operator, for block"
                    + " withholding and by the last day mean little. Use more runs or days.");
        }
        long rarelyPaid = IntStream.range(0, scenario.miners().size())
                .filter(number -> !isCommon(runs.ofAccount(number, Account::earned)))
                .count();
        if (rarelyPaid > 0) {
            notes.add("Under " + payout + ", " + rarelyPaid + " of the miners earned something in fewer than "
                    + MIN_EVENTS + " runs, so the intervals of their means are too narrow. Use more runs or days.");
        }
        if (isFillingHybrid()) {
            notes.add("Under " + payout
                    + ", a new pool's reserve also keeps what the window cannot hand out yet. Simulate an"
                    + " established pool to get the reserve for all time.");
        }
        if (runs.outcomes().stream().anyMatch(RunOutcome::isCutOff)) {
            notes.add("Under " + payout + ", shares still counted " + PoolRun.MAX_TAIL_BLOCKS
                    + " blocks' worth of work after their window had passed. What they would earn later is left out.");
        }
        return notes;
    }
}
