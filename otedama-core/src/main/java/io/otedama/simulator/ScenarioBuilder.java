package io.otedama.simulator;

import static io.otedama.simulator.NetworkSchedule.DAY_MILLIS;
import static io.otedama.simulator.PayoutSimulation.MAX_MINERS;

import io.otedama.chain.Amount;
import io.otedama.chain.Network;
import io.otedama.internal.ConfigChecks;
import io.otedama.simulator.NetworkSchedule.FeeSeries;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Holds the settings of a {@link PayoutSimulation} that describe the pool and its network, and validates them. */
final class ScenarioBuilder {
    private static final int MAX_DAYS = 36_500;

    /** The first retarget after the middle of 2026, where Bitcoin's subsidy is 3.125 coins. */
    private static final int BITCOIN_HEIGHT = 961_632;

    private static final int MAX_HEIGHT = 1_000_000_000;
    private static final int MAX_RETARGETS = 100_000;
    private static final double MIN_DIFFICULTY = 1e-6;
    private static final double MAX_DIFFICULTY = 1e20;
    private static final double MAX_GROWTH = 3;
    private static final double MIN_GROWTH = -0.75;
    private static final double MAX_ORPHAN_RATE = 0.5;
    private static final int MAX_FEES_IN_SUBSIDIES = 100;

    /** Leaves room in a ledger for the rewards of thousands of blocks. */
    private static final long MAX_SUBSIDY = Amount.MAX_UNITS / 1_000_000;

    /** The longest mean time between blocks. A thousand such blocks before and after the period still fit a long. */
    private static final double MAX_BLOCK_YEARS = 100_000;

    private static final double YEAR_MILLIS = 365.25 * DAY_MILLIS;

    /** A run with this many shares takes about a minute. */
    private static final double MAX_SHARES_PER_RUN = 2e8;

    /** A miner must be present for about a minute and a half. */
    private static final double MIN_PRESENCE_DAYS = 0.001;

    Network chain = Network.BITCOIN;

    @Nullable
    Integer height;

    @Nullable
    Integer retargetBlocks;

    @Nullable
    Long subsidy;

    @Nullable
    Double hashrate;

    @Nullable
    Double difficulty;

    @Nullable
    List<SimulatedMiner> miners;

    double growth;
    double orphanRate;
    List<Long> fees = List.of(0L);
    Duration feeInterval = Duration.ofDays(1);
    Duration step = Duration.ofDays(1);
    int days = 365;
    int shareRate = 100;
    boolean established;

    /**
     * Returns the scenario.
     *
     * @param checks may already hold problems with other settings
     * @throws io.otedama.error.ConfigurationException listing every problem
     */
    Scenario build(ConfigChecks checks, long journalBytes) {
        checks.range("days", days, 1, MAX_DAYS).atLeast("share-rate", shareRate, 1);
        checkDuration(checks, "step", step, Duration.ofDays(1));
        checkDuration(checks, "fee-interval", feeInterval, Duration.ofDays(MAX_DAYS));
        checkNetwork(checks);
        List<SimulatedMiner> population = miners == null ? SimulatedMiner.standard(days) : miners;
        if (miners != null) {
            checkMiners(checks, miners);
        }
        checks.require(
                hashrate == null ? miners != null : hashrate >= 1 && Double.isFinite(hashrate),
                "hashrate",
                hashrate == null ? "is missing" : "is " + hashrate + " H/s",
                "Give the pool's hashrate, at least 1 H/s, or its miners");
        checks.throwIfAny();

        double total = population.stream()
                .mapToDouble(miner -> miner.meanHashrate(days))
                .sum();
        double poolHashrate = hashrate == null ? total : hashrate;
        NetworkSchedule network = new NetworkSchedule(
                chain,
                height != null ? height : isBitcoin() ? BITCOIN_HEIGHT : 0,
                retargetBlocks(),
                difficulty == null ? 0 : difficulty,
                growth,
                subsidy == null ? 0 : subsidy,
                new FeeSeries(fees, feeInterval.toMillis()),
                days);
        Scenario scenario = new Scenario(
                network,
                population.stream()
                        .map(miner -> miner.within(days, poolHashrate / total))
                        .toList(),
                poolHashrate,
                orphanRate,
                step.toMillis(),
                established,
                shareRate,
                journalBytes);
        checkRewards(checks, network);
        checkSize(checks, scenario);
        checks.throwIfAny();
        return scenario;
    }

    private int retargetBlocks() {
        return retargetBlocks == null ? chain.rules().retargetBlocks() : retargetBlocks;
    }

    private boolean isBitcoin() {
        return chain.name().equals(Network.BITCOIN.name());
    }

    private static void checkDuration(ConfigChecks checks, String key, Duration duration, Duration max) {
        checks.require(
                duration.compareTo(Duration.ofSeconds(1)) >= 0 && duration.compareTo(max) <= 0,
                key,
                "is " + duration.toSeconds() + " seconds",
                "Use from 1 second to " + max.toHours() + " hours");
    }

    private void checkNetwork(ConfigChecks checks) {
        checks.require(
                difficulty != null && difficulty >= MIN_DIFFICULTY && difficulty <= MAX_DIFFICULTY,
                "difficulty",
                difficulty == null ? "is missing" : "is " + difficulty,
                "Give the network difficulty that a node reports, from 1e-6 to 1e20");
        checks.require(
                growth >= MIN_GROWTH && growth <= MAX_GROWTH,
                "growth",
                "is " + percent(growth),
                "Use " + percent(MIN_GROWTH) + " to " + percent(MAX_GROWTH) + ", the limits of a retarget");
        checks.require(
                growth == 0 || retargetBlocks() > 0,
                "growth",
                "needs a retarget interval, which the definition of " + chain.name() + " does not have",
                "Give the number of blocks between retargets too");
        if (retargetBlocks != null) {
            double blocks =
                    (double) Duration.ofDays(days).toSeconds() / chain.rules().blockSeconds();
            checks.range("retarget", retargetBlocks, Math.max(1, (long) Math.ceil(blocks / MAX_RETARGETS)), MAX_HEIGHT);
        }
        checks.require(
                orphanRate >= 0 && orphanRate <= MAX_ORPHAN_RATE,
                "orphans",
                "is " + percent(orphanRate),
                "Use 0% to " + percent(MAX_ORPHAN_RATE));
        checks.require(!fees.isEmpty(), "fees", "has no amounts", "Give at least one");
        if (height != null) {
            checks.range("height", height, 0, MAX_HEIGHT);
        }
        if (subsidy != null) {
            checks.require(
                    subsidy > 0 && subsidy <= MAX_SUBSIDY,
                    "subsidy",
                    "is " + subsidy + " base units",
                    "Use 1 to " + MAX_SUBSIDY + " base units");
        } else if (!chain.hasSubsidyRule()) {
            checks.add("subsidy", "is missing", "Give it, because the definition of " + chain.name() + " has none");
        } else if (height == null && !isBitcoin() && chain.subsidyHalvingInterval() > 0) {
            checks.add(
                    "height", "is missing", "Give the current height of " + chain.name() + ", which sets its subsidy");
        }
    }

    private void checkMiners(ConfigChecks checks, List<SimulatedMiner> population) {
        checks.require(!population.isEmpty(), "miners", "lists nobody", "List at least one miner");
        checks.maxSize("miners", population.size(), MAX_MINERS, "miners");
        Set<String> names = new HashSet<>();
        for (SimulatedMiner miner : population.subList(0, Math.min(population.size(), MAX_MINERS))) {
            String subject = "'" + miner.name() + "' ";
            checks.require(names.add(miner.name()), "miners", subject + "is listed twice", "Give each its own name");
            checks.require(
                    miner.hashrate() > 0 && Double.isFinite(miner.hashrate()),
                    "miners",
                    subject + "has a hashrate of " + miner.hashrate(),
                    "Give one above 0");
            checks.require(
                    miner.fromDay() >= 0 && Math.min(miner.untilDay(), days) - miner.fromDay() >= MIN_PRESENCE_DAYS,
                    "miners",
                    subject + "does not mine between day 0 and day " + days,
                    "Let it start on one of those days, and leave after that");
        }
    }

    private void checkRewards(ConfigChecks checks, NetworkSchedule network) {
        long firstSubsidy = network.at(0).subsidy();
        checks.require(
                network.at(network.endMillis()).subsidy() > 0,
                "height",
                "leads to a subsidy of 0 by the last day",
                "Use a lower height or fewer days, or give a constant subsidy");
        checks.require(
                firstSubsidy == 0
                        || fees.stream()
                                .allMatch(amount -> amount >= 0 && amount / MAX_FEES_IN_SUBSIDIES <= firstSubsidy),
                "fees",
                "has an amount that is negative or more than " + MAX_FEES_IN_SUBSIDIES + " times the subsidy",
                "Give the transaction fees of one block, and check their unit");
    }

    private void checkSize(ConfigChecks checks, Scenario scenario) {
        NetworkSchedule network = scenario.network();
        double slowestYears = scenario.blockMillis(network.maxBlockWork()) / YEAR_MILLIS;
        double fastestMillis = scenario.blockMillis(network.minBlockWork());
        double steps = (double) network.endMillis() / scenario.stepMillis(fastestMillis) + network.feeChanges();
        double shares = steps * scenario.miners().size();
        double smallestShare = scenario.miners().stream()
                        .mapToDouble(SimulatedMiner::hashrate)
                        .min()
                        .orElseThrow()
                * scenario.stepMillis(fastestMillis)
                / Scenario.MILLIS_PER_SECOND;
        if (scenario.hashrate() > network.networkHashrate()) {
            checks.add(
                    "hashrate",
                    format(
                            "is %.3g H/s, more than the network's %.3g H/s at this difficulty",
                            scenario.hashrate(), network.networkHashrate()),
                    "Check the units of the hashrate and the difficulty");
        } else if (slowestYears > MAX_BLOCK_YEARS) {
            checks.add(
                    "hashrate",
                    format(
                            "is %.3g H/s, which finds a block every %.3g years at the highest difficulty",
                            scenario.hashrate(), slowestYears),
                    format("Check its unit, the difficulty and its growth; the limit is %,.0f years", MAX_BLOCK_YEARS));
        } else if (shares > MAX_SHARES_PER_RUN) {
            checks.add(
                    "days",
                    format("makes a run of %.3g shares, and the limit is %.0e", shares, MAX_SHARES_PER_RUN),
                    "Use fewer days, fewer miners, longer steps or a difficulty that falls less");
        } else if (smallestShare < 1) {
            checks.add(
                    "difficulty",
                    "leaves the smallest miner less than one hash in a step",
                    "Check the units of the difficulty and the miners' hashrates, or use longer steps");
        }
    }

    private static String percent(double fraction) {
        return format("%.1f%%", fraction * 100).replace(".0%", "%");
    }

    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
