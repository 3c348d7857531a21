package io.otedama.simulator;

/**
 * Estimates the risk of a scheme that pays from the reserve.
 *
 * <p>The figures for the period are counted in the runs. That for an unlimited time cannot be, because at a fee of 1 % a
 * reserve may take tens of thousands of blocks to run out. It is computed from two averages of the runs: what shares take per
 * block's worth of work, {@code c}, and what a block adds, {@code B}. Such a reserve {@code R} runs out with a probability of
 * {@code exp(-x·R/B)}, where {@code x} is the positive root of {@code 1 - exp(-x) = x·c/B} (the dual of the Cramér-Lundberg
 * model). Rosenfeld's {@code exp(-2·f·R/B)} is the limit for a small fee {@code f}.
 */
final class ReserveRisk {
    private static final double ACCEPTED_RISK = 0.001;

    /** A margin below this is a rounding error, and would ask for millions of block rewards. */
    private static final double MIN_MARGIN = 1e-6;

    private static final int BISECTIONS = 100;
    private static final Estimate UNKNOWN = new Estimate(Double.POSITIVE_INFINITY, 0, Double.POSITIVE_INFINITY);

    private ReserveRisk() {}

    /** @param hasLastingIncome whether later blocks will add to the reserve what those of the runs did */
    static SchemeReport.Risk of(Runs runs, long deposit, double orphanRate, boolean hasLastingIncome) {
        long ruined =
                runs.outcomes().stream().filter(run -> run.reserve().isRuined()).count();
        return new SchemeReport.Risk(
                deposit,
                Statistics.proportion(ruined, runs.count()),
                Statistics.quantile(runs.of(run -> run.reserve().drawdown()), 1 - ACCEPTED_RISK),
                hasLastingIncome ? forever(runs, orphanRate) : UNKNOWN);
    }

    private static Estimate forever(Runs runs, double orphanRate) {
        double[] incomes = runs.of(run -> run.reserve().income());
        Estimate income = Statistics.ratio(incomes, runs.of(run -> run.reserve().blocks()));
        Estimate cost = Statistics.ratio(
                runs.of(run -> run.reserve().spending()),
                runs.of(run -> run.reserve().blockWork() * (1 - orphanRate)));
        if (income.value() <= 0) {
            return UNKNOWN;
        }
        // Weighing each block by its size allows for rewards that vary.
        double size = Statistics.average(runs.of(run -> run.reserve().squaredIncome())) / Statistics.average(incomes);
        return new Estimate(
                size * blocksForever(cost.value(), income.value()),
                size * blocksForever(cost.low(), income.high()),
                size * blocksForever(cost.high(), income.low()));
    }

    /** Returns the reserve for the accepted risk, in block rewards. */
    private static double blocksForever(double cost, double income) {
        if (cost <= 0) {
            return 0;
        }
        if (cost >= income * (1 - MIN_MARGIN)) {
            return Double.POSITIVE_INFINITY;
        }
        double low = 0;
        double high = income / cost;
        for (int i = 0; i < BISECTIONS; i++) {
            double middle = (low + high) / 2;
            if (-StrictMath.expm1(-middle) > middle * cost / income) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return -StrictMath.log(ACCEPTED_RISK) / high;
    }
}
