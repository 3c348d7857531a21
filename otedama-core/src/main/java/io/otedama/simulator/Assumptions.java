package io.otedama.simulator;

import io.otedama.chain.CoinUnit;
import io.otedama.payout.PayoutTerms;
import io.otedama.payout.ReserveUse;
import io.otedama.payout.WindowLength;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * States what the figures of a report assume, and which of them do not last. Reports are passed on without the guide, so
 * these sentences are part of every form of one.
 */
final class Assumptions {
    private final Scenario scenario;
    private final NetworkSchedule network;
    private final List<String> notes = new ArrayList<>();

    private Assumptions(Scenario scenario) {
        this.scenario = scenario;
        this.network = scenario.network();
    }

    static List<String> of(Scenario scenario, List<PayoutTerms> schemes, List<SchemeReport> reports) {
        Assumptions assumptions = new Assumptions(scenario);
        if (schemes.stream().anyMatch(PayoutTerms::weighsShares)) {
            assumptions.addEdgesOfPeriod();
        }
        if (reports.stream().anyMatch(report -> report.operator().risk() != null)) {
            assumptions.addReserve();
            assumptions.addLimitOfReserve(reports);
        }
        if (reports.stream().anyMatch(report -> report.strategies() != null)) {
            assumptions.addStrategies();
            schemes.stream()
                    .filter(Assumptions::hasWindowInTime)
                    .map(PayoutTerms::scheme)
                    .distinct()
                    .forEach(assumptions::addWindowInTime);
        }
        assumptions.addConditions(
                schemes.stream().anyMatch(terms -> ReserveUse.of(terms).rejectsShares()));
        return assumptions.notes;
    }

    private void addEdgesOfPeriod() {
        if (!scenario.established()) {
            notes.add(
                    "The pool is new, so its first miners or its reserve get what earlier shares would have earned. That"
                            + " happens only once: simulate an established pool for the lasting earnings, gain of the reserve and"
                            + " miners' part of a block.");
        }
        notes.add(
                "Earnings assume that the pool keeps mining after the last day, at that day's difficulty and subsidy,"
                        + " until no block pays for the period's shares. If it closes, miners keep only what they have earned by then.");
        if (network.at(network.endMillis()).subsidy() < network.at(0).subsidy()) {
            notes.add(
                    "The subsidy falls during the period, and the smaller blocks also pay for earlier shares. That lowers"
                            + " earnings once per halving.");
        }
        if (network.changesFees()) {
            notes.add("Transaction fees vary only during the period. Later blocks pay their mean.");
        }
    }

    private void addReserve() {
        notes.add(
                "The reserve for all time assumes that block rewards stay as in the period, and that all profits stay in the"
                        + " reserve. It ignores later halvings, with which a small pool may never owe that much; the reserve for the period"
                        + " follows the period's subsidy. Both assume that nobody withholds blocks, and earnings assume that an empty"
                        + " reserve is refilled.");
    }

    /** For a small pool, the reserve for all time can be hundreds of times what its shares will ever earn. */
    private void addLimitOfReserve(List<SchemeReport> reports) {
        double limit = network.remainingSubsidy(scenario.hashrate()).orElse(Double.POSITIVE_INFINITY);
        if (reports.stream()
                .map(report -> report.operator().risk())
                .filter(Objects::nonNull)
                .anyMatch(risk -> risk.reserveForever().value() > limit)) {
            BigDecimal coins = new BigDecimal(limit, new MathContext(3))
                    .movePointLeft(CoinUnit.of(network.chain()).decimals());
            notes.add("With halvings, this pool's shares will earn " + coins.toPlainString() + " "
                    + CoinUnit.symbolOf(network.chain())
                    + " of subsidy in all, at its mean hashrate and the period's lowest difficulty. That deposit covers the subsidy for"
                    + " all time even without a block; any transaction fees that the reserve pays come on top.");
        }
    }

    private static boolean hasWindowInTime(PayoutTerms terms) {
        WindowLength window = terms.windowLength();
        return window != null && window.millis() > 0;
    }

    private void addWindowInTime(String scheme) {
        notes.add(
                "Under " + scheme
                        + ", the window is a time, so a hopper's gain holds only for a pool of this size, whose hashrate is steady.");
    }

    private void addStrategies() {
        notes.add(
                "Hopping and withholding are measured in an established pool. The withholder never stops. A hopper is too"
                        + " small to affect the pool, earns a steady miner's rate elsewhere, and tries only the listed strategies."
                        + (network.changesDifficulty()
                                ? ""
                                : " Hopping at retargets was not tried, because the difficulty is constant.")
                        + (network.changesFees() ? "" : " Hopping on fees was not tried, because they are constant."));
    }

    private void addConditions(boolean paysPerShare) {
        if (network.changesDifficulty()) {
            notes.add(String.format(
                    Locale.ROOT,
                    "The difficulty changes by a factor of %.3g during the period, and is constant before and after it."
                            + " Earnings and hoppers' gains show a lasting trend only if the period is much longer than the window.",
                    network.at(network.endMillis()).blockWork() / network.at(0).blockWork()));
        }
        notes.add(
                "The time to a block, the window and the journal assume the first day's difficulty and the pool's mean"
                        + " hashrate, and the size on disk assumes archived segments. A credit is a payable balance, not a payment."
                        + (paysPerShare
                                ? " Under a scheme that pays per share, the wait for it reflects the simulation's step; a real pool"
                                        + " credits at the network's next block."
                                : "")
                        + (scenario.orphanRate() == 0
                                ? " All figures assume that no block is orphaned."
                                : String.format(
                                        Locale.ROOT,
                                        " All figures assume that %.3g %% of the blocks are orphaned.",
                                        100 * scenario.orphanRate())));
    }
}
