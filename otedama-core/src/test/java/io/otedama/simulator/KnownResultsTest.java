package io.otedama.simulator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.otedama.internal.ConfigChecks;
import io.otedama.payout.PayoutTerms;
import io.otedama.simulator.SchemeReport.Hopper;
import io.otedama.simulator.SchemeReport.Risk;
import io.otedama.simulator.SchemeReport.Strategies;
import io.otedama.simulator.SchemeReport.Trial;
import io.otedama.testkit.Tags;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the simulator with the literature and with closed forms. "Rosenfeld" is Analysis of Bitcoin Pooled Mining Reward
 * Systems (arXiv 1112.4980). The seeds are fixed, because a 95 % interval misses for one seed in twenty.
 */
@Tag(Tags.SIMULATION)
class KnownResultsTest {
    private static final long SUBSIDY = 312_500_000;
    private static final double DIFFICULTY = 1.5e14;

    /** The hashrate that finds one block a day. */
    private static final double BLOCK_A_DAY = DIFFICULTY * 0x1p48 / 0xffff / 86_400;

    private static final String MINER = "miner";
    private static final List<Long> NO_FEES = List.of(0L);

    /** Returns a pool of one miner, which is expected to find this many blocks in 100 days. */
    private static PayoutSimulation pool(double blocks) {
        return new PayoutSimulation()
                .miners(List.of(SimulatedMiner.steady(MINER, BLOCK_A_DAY * blocks / 100)))
                .difficulty(DIFFICULTY)
                .days(100)
                .strategies(false);
    }

    /** Like {@link #pool}, for a single study. A whole report would run the others too, and take about twice as long. */
    private static SchemeRunner runner(double blocks, int runs, String payout, List<Long> fees) {
        ScenarioBuilder scenario = new ScenarioBuilder();
        scenario.miners = List.of(SimulatedMiner.steady(MINER, BLOCK_A_DAY * blocks / 100));
        scenario.difficulty = DIFFICULTY;
        scenario.days = 100;
        scenario.fees = fees;
        return new SchemeRunner(
                scenario.build(new ConfigChecks(""), Long.MAX_VALUE), PayoutTerms.parse(payout), 1, runs, 1, () -> {});
    }

    private static SchemeReport.Withholding withholding(double blocks, int runs, String payout) {
        return WithholdingStudy.run(runner(blocks, runs, payout, NO_FEES), new ArrayList<>());
    }

    private static SchemeReport run(PayoutSimulation simulation, String payout) {
        return simulation.payout(payout).run().schemes().get(0);
    }

    private static Strategies strategies(PayoutSimulation simulation, String payout) {
        return Objects.requireNonNull(run(simulation.strategies(true), payout).strategies());
    }

    private static Risk risk(PayoutSimulation simulation, String payout) {
        return Objects.requireNonNull(run(simulation, payout).operator().risk());
    }

    private static void assertIncludes(Estimate estimate, double known, double maxMargin) {
        assertThat(known).as("in %s", estimate).isBetween(estimate.low(), estimate.high());
        assertThat(estimate.high() - estimate.low()).as("width of %s", estimate).isLessThan(2 * maxMargin);
    }

    @Test
    void proportionalHopperGains28PercentByLeavingAt0435() {
        Hopper best = new HoppingStudy(runner(6, 400, "prop", NO_FEES)).best();

        assertThat(best.strategy()).isEqualTo(Strategy.EARLY_IN_ROUND);
        assertThat(best.threshold()).isEqualTo(0.435);
        assertIncludes(best.gain(), 0.281, 0.025);
        for (Trial trial : best.trials()) {
            double margin = trial.gain().high() - trial.gain().value();
            assertThat(trial.gain().value()).isCloseTo(proportionalGain(trial.threshold()), within(2 * margin));
        }
    }

    /** Rosenfeld, appendix B: the integral of E1(x) - exp(-x) from 0 to the threshold, which is threshold * E1(threshold). */
    private static double proportionalGain(double threshold) {
        double exponentialIntegral = -0.5772156649015329 - Math.log(threshold);
        double term = 1;
        for (int k = 1; k < 30; k++) {
            term *= -threshold / k;
            exponentialIntegral -= term / k;
        }
        return threshold * exponentialIntegral;
    }

    @Test
    void pplnsHopperGainsNothingEvenAtRetargets() {
        Strategies strategies = strategies(pool(6).growth(0.1).runs(200), "pplns");

        assertIncludes(strategies.best().gain(), 0, 0.03);
        assertThat(strategies.hoppers())
                .extracting(Hopper::strategy)
                .contains(Strategy.EARLY_IN_ROUND, Strategy.AFTER_RETARGET, Strategy.BEFORE_RETARGET);
    }

    /**
     * Fees alternate daily between 0 and the subsidy, so a block averages 1.5 subsidies. PPLNS pays that for all work, while the
     * work on days without fees is worth 1. A hopper who does half of its work then gains (1.5 - 1) / 2 on a total of 1.5.
     */
    @Test
    void pplnsOverpaysWorkWhileFeesAreLowButFppsDoesNot() {
        List<Long> fees = List.of(0L, SUBSIDY);
        Hopper underPplns = new HoppingStudy(runner(6, 40, "pplns", fees)).best();
        Hopper underFpps = strategies(pool(6).fees(fees, Duration.ofDays(1)).runs(20), "fpps")
                .best();

        assertThat(underPplns.strategy()).isEqualTo(Strategy.LOW_FEES);
        assertThat(underPplns.gain().value()).isCloseTo(1.0 / 6, within(0.01));
        assertIncludes(underFpps.gain(), 0, 0.001);
    }

    /** The first block comes after x blocks' work, exponentially distributed, and pays min(x, 2) / 2. */
    @Test
    void minersGet43PercentOfTheFirstPplnsBlock() {
        Estimate part = run(pool(0.67).runs(1_000), "pplns:window=2").operator().firstBlockPart();

        assertIncludes(part, (1 - Math.exp(-2)) / 2, 0.025);
    }

    /** Rosenfeld, appendix C, approximates the reserve as ln(1000) / 2f block rewards, which errs on the safe side. */
    @ParameterizedTest
    @CsvSource({"1%, 343.08, 346", "2%, 170.38, 173", "5%, 66.75, 70"})
    void reserveForAllTimeIsJustBelowRosenfeldsFigure(String fee, double exactBlocks, int rosenfeldsBlocks) {
        Estimate reserve = risk(pool(2).runs(20), "pps:fee=" + fee).reserveForever();

        assertThat(reserve.value() / SUBSIDY)
                .isCloseTo(exactBlocks, within(0.01))
                .isBetween(0.95 * rosenfeldsBlocks, (double) rosenfeldsBlocks);
    }

    @Test
    void reserveWithoutAFeeNeverSuffices() {
        assertThat(risk(pool(2).runs(20), "pps").reserveForever().value()).isInfinite();
    }

    @Test
    void chanceOfRuinMatchesTheBallotTheorem() {
        Risk risk = risk(pool(10).runs(1_000), "pps:fee=5%,reserve=" + 3 * SUBSIDY);

        assertIncludes(risk.chanceOfRuin(), chanceOfRuin(3, 0.05, 10), 0.035);
        Estimate reserve = risk.reserveForPeriod();
        assertThat(chanceOfRuin(reserve.low() / SUBSIDY, 0.05, 10)).isBetween(0.001, 0.01);
        assertThat(reserve.high()).as("1,000 runs cannot bound it").isInfinite();
    }

    /** The period is long enough for nearly all ruins, so the count also confirms the formula for all time. */
    @Test
    void longPeriodApproachesRosenfeldsChanceOfRuin() {
        Risk risk = risk(pool(100).runs(150), "pps:fee=15%,reserve=" + 3 * SUBSIDY);

        assertIncludes(risk.chanceOfRuin(), Math.exp(-2 * 0.15 * 3), 0.09);
        assertIncludes(
                risk.chanceOfRuin(),
                Math.pow(0.001, 3.0 * SUBSIDY / risk.reserveForever().value()),
                0.09);
    }

    /**
     * A reserve can only run out after exactly k blocks, at the time (reserve + k) / (1 - fee). By the ballot theorem, a path that
     * is at zero then has not been there before with the chance reserve / (reserve + k). All values are in blocks.
     */
    private static double chanceOfRuin(double reserve, double fee, double period) {
        double chance = 0;
        for (int k = 0; (reserve + k) / (1 - fee) <= period; k++) {
            double time = (reserve + k) / (1 - fee);
            double poisson = Math.exp(-time);
            for (int i = 1; i <= k; i++) {
                poisson *= time / i;
            }
            chance += reserve / (reserve + k) * poisson;
        }
        return chance;
    }

    /** Rosenfeld, section 6.2: a withholder costs the operator under PPS, and everybody in proportion under the others. */
    @Test
    void withholderCostsWhoeverBearsTheRisk() {
        SchemeReport.Withholding underPps = withholding(5, 80, "pps:fee=2%");
        SchemeReport.Withholding underSolo =
                strategies(pool(5).runs(20), "solo").withholding();

        assertIncludes(underPps.operatorGain(), -0.1, 0.04);
        assertIncludes(underPps.withholderGain(), 0, 0.001);
        assertThat(underSolo.withholderGain().value()).isEqualTo(-1);
        assertIncludes(underSolo.honestMinersGain(), 0, 0.001);
    }

    /** The period is much shorter than the windows, so nearly all blocks that pay for it come after the last day. */
    @ParameterizedTest
    @ValueSource(strings = {"prop", "pplns", "tides"})
    void withholdingCostsHonestMinersATenthWhateverTheWindow(String payout) {
        assertIncludes(withholding(0.5, 150, payout).honestMinersGain(), -0.1, 0.06);
    }

    /** The number of blocks is Poisson with a mean of 10, whose 5th and 95th percentiles are 5 and 15. */
    @Test
    void soloEarningsHaveThePercentilesOfAPoissonProcess() {
        SchemeReport.Miner miner = run(pool(10).runs(400), "solo").miner(MINER);

        assertThat(miner.expectedValue()).isCloseTo(10 * SUBSIDY, withinPercentage(0.01));
        assertThat(miner.earnings().p5().value()).isCloseTo(0.5, within(0.11));
        assertThat(miner.earnings().p95().value()).isCloseTo(1.5, within(0.11));
        double maturityDays = 100.0 / 144;
        assertIncludes(miner.daysToFirstCredit(), 10 * Math.log(2) + maturityDays, 1.5);
    }

    /** The first miners of a TIDES pool share whole blocks until the window of 8 is full: T + T ln(8 / T) + T * T / 16 for work T. */
    @Test
    void foundersOfATidesPoolEarnMoreThanTheirWork() {
        Estimate mean = run(pool(2).runs(200), "tides").miner(MINER).earnings().mean();

        assertIncludes(mean, 1 + Math.log(8.0 / 2) + 2.0 / 16, 0.15);
    }

    @Test
    void intervalsIncludeTheTrueMeanAboutNineteenTimesInTwenty() {
        long hits = LongStream.rangeClosed(1, 40)
                .mapToObj(seed -> run(pool(3).runs(30).seed(seed), "pplns:fee=1%"))
                .filter(scheme -> scheme.miner(MINER).earnings().mean().includes(0.99))
                .count();

        assertThat(hits).isBetween(34L, 40L);
    }
}
