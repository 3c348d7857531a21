package io.otedama.simulator;

import io.otedama.simulator.RunOutcome.Account;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The outcomes of one study's runs, in the order of their seeds. */
record Runs(List<RunOutcome> outcomes) {
    /** A step's share is stamped with the step's end, which can move a miner's earnings by about this fraction. */
    private static final double RESOLUTION = 1e-4;

    /** Each of the two miners that a gain compares may lose a base unit to rounding. */
    private static final int ROUNDING_UNITS = 2;

    int count() {
        return outcomes.size();
    }

    double[] of(ToDoubleFunction<RunOutcome> result) {
        return outcomes.stream().mapToDouble(result).toArray();
    }

    double[] ofAccount(int number, ToDoubleFunction<Account> result) {
        return of(outcome -> result.applyAsDouble(outcome.accounts().get(number)));
    }

    Runs firstHalf() {
        return new Runs(outcomes.subList(0, count() / 2));
    }

    Runs secondHalf() {
        return new Runs(outcomes.subList(count() / 2, count()));
    }

    /**
     * Estimates a gain. Its interval includes the errors of the model, so that a scheme without variance does not show them
     * as a gain.
     *
     * @param extra what was earned in addition, in base units
     * @param base what it is compared with
     */
    static Estimate gain(double[] extra, double[] base) {
        Estimate gain = Statistics.ratio(extra, base);
        double error = RESOLUTION + ROUNDING_UNITS / Math.abs(Statistics.average(base));
        return new Estimate(gain.value(), gain.low() - error, gain.high() + error);
    }
}
