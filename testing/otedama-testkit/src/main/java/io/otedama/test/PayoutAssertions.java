package io.otedama.test;

import io.otedama.payout.PayoutScheme;
import io.otedama.simulator.Estimate;
import io.otedama.simulator.PayoutSimulation;
import io.otedama.simulator.SchemeReport;
import io.otedama.simulator.SimulatedMiner;
import io.otedama.simulator.SimulationReport;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks with a {@link PayoutSimulation} that a payout scheme is fair and hop-proof. Each check takes a few seconds, and gives
 * the same result on every host.
 *
 * <pre>{@code
 * PayoutAssertions.assertFair(new MyScheme());
 * PayoutAssertions.assertHopProof("my-scheme:window=4,fee=1%");
 * }</pre>
 *
 * <p>A check fails only if the deviation is at least half a percent even after subtracting twice the margin of its 95 %
 * interval, so a sound scheme practically never fails by chance. Under a share window, the standard scenarios find deviations
 * of about 3 %. A scheme with the variance of solo mining hides much larger gains from hopping; give it more runs.
 */
public final class PayoutAssertions {
    private static final double TOLERANCE = 0.005;
    private static final int MARGINS = 2;

    private static final double HASHRATE = 1e18;
    private static final double DIFFICULTY = 1.5e14;
    private static final int DAYS = 112;
    private static final int RUNS = 200;
    private static final double GROWTH = 0.2;

    private PayoutAssertions() {}

    /**
     * Returns the scenario of {@link #assertFair(String)}, without a scheme, for you to adjust. An established Bitcoin pool
     * finds 15 blocks in a run. It has a large and a small miner, and one who leaves halfway as another joins.
     */
    public static PayoutSimulation fairnessScenario() {
        return new PayoutSimulation()
                .miners(List.of(
                        SimulatedMiner.steady("large", 78),
                        SimulatedMiner.steady("small", 2),
                        new SimulatedMiner("leaver", 20, 0, DAYS / 2.0),
                        new SimulatedMiner("joiner", 20, DAYS / 2.0, DAYS)))
                .hashrate(HASHRATE)
                .difficulty(DIFFICULTY)
                .established(true)
                .days(DAYS)
                .runs(RUNS);
    }

    /**
     * Returns the scenario of {@link #assertHopProof(String)}, without a scheme, for you to adjust. The same pool faces a
     * difficulty that rises by 20 % at every retarget. Transaction fees are constant.
     */
    public static PayoutSimulation hoppingScenario() {
        return fairnessScenario()
                .miners(List.of(SimulatedMiner.steady("miners", 1)))
                .growth(GROWTH)
                .runs(RUNS / 2);
    }

    /**
     * Asserts that every miner earns on average its shares' expected value, less the pool's fee and the donation.
     *
     * @param payout an installed scheme, written as the {@code payout} setting is
     */
    public static void assertFair(String payout) {
        assertFair(fairnessScenario().payout(payout));
    }

    /** Like {@link #assertFair(String)}, for a scheme with its default parameters. */
    public static void assertFair(PayoutScheme scheme) {
        assertFair(fairnessScenario().payoutScheme(scheme).payout(scheme.name()));
    }

    /** Like {@link #assertFair(String)}, for every scheme of your own simulation. This turns its strategies off. */
    public static void assertFair(PayoutSimulation simulation) {
        assertFair(simulation, 1);
    }

    /**
     * Like {@link #assertFair(PayoutSimulation)}, for schemes that by design pay more or less than the expected value.
     *
     * @param intendedMean the part of its shares' expected value that every miner should earn before the pool's fee and
     *     the donation, such as 0.8
     * @throws IllegalArgumentException unless that is a positive number
     */
    public static void assertFair(PayoutSimulation simulation, double intendedMean) {
        if (!Double.isFinite(intendedMean) || intendedMean <= 0) {
            throw new IllegalArgumentException(
                    "intendedMean must be a positive fraction such as 0.8, found " + intendedMean);
        }
        check(
                simulation.strategies(false).run(),
                "fair",
                scheme -> unfairEarnings(scheme, intendedMean * scheme.fairPart()));
    }

    private static Stream<String> unfairEarnings(SchemeReport scheme, double fairPart) {
        return scheme.miners().stream()
                .filter(result -> exceeds(result.earnings().mean(), fairPart)
                        || fallsShort(result.earnings().mean(), fairPart))
                .map(result -> result.miner().name() + " earns "
                        + describe(result.earnings().mean()) + " of its shares' expected value instead of "
                        + percent(fairPart));
    }

    /**
     * Asserts that no {@linkplain io.otedama.simulator.Strategy hopping strategy} earns more than steady mining, in a
     * pool that finds a block a week. If a scheme looks at the times of shares, also try the {@link #hoppingScenario} with your
     * own hashrate.
     *
     * @param payout an installed scheme, written as the {@code payout} setting is
     */
    public static void assertHopProof(String payout) {
        assertHopProof(hoppingScenario().payout(payout));
    }

    /** Like {@link #assertHopProof(String)}, for a scheme with its default parameters. */
    public static void assertHopProof(PayoutScheme scheme) {
        assertHopProof(hoppingScenario().payoutScheme(scheme).payout(scheme.name()));
    }

    /** Like {@link #assertHopProof(String)}, for every scheme of your own simulation. This turns its strategies on. */
    public static void assertHopProof(PayoutSimulation simulation) {
        check(simulation.strategies(true).run(), "hop-proof", PayoutAssertions::hoppingGains);
    }

    private static Stream<String> hoppingGains(SchemeReport scheme) {
        return Objects.requireNonNull(scheme.strategies()).hoppers().stream()
                .flatMap(hopper -> hopper.trials().stream()
                        .filter(trial -> exceeds(trial.gain(), 0))
                        .map(trial -> hopper.strategy() + " with the threshold " + trial.threshold() + " gains "
                                + describe(trial.gain())));
    }

    private static void check(SimulationReport report, String quality, Function<SchemeReport, Stream<String>> faults) {
        for (SchemeReport scheme : report.schemes()) {
            List<String> found = faults.apply(scheme).toList();
            if (!found.isEmpty()) {
                List<String> lines =
                        Stream.concat(found.stream(), report.notes().stream()).toList();
                throw new AssertionError(scheme.payout() + " is not " + quality + " (seed "
                        + report.setting().seed() + "):\n  " + String.join("\n  ", lines));
            }
        }
    }

    private static boolean exceeds(Estimate estimate, double target) {
        return estimate.value() - MARGINS * (estimate.value() - estimate.low()) > target + TOLERANCE;
    }

    private static boolean fallsShort(Estimate estimate, double target) {
        return estimate.value() + MARGINS * (estimate.high() - estimate.value()) < target - TOLERANCE;
    }

    private static String describe(Estimate estimate) {
        return percent(estimate.value()) + " (" + percent(estimate.low()) + " to " + percent(estimate.high()) + ")";
    }

    private static String percent(double fraction) {
        return String.format(Locale.ROOT, "%.1f %%", fraction * 100);
    }
}
