package io.otedama.pool.drill;

import io.otedama.internal.ConfigChecks;
import io.otedama.internal.Directories;
import io.otedama.pool.console.ExitCode;
import io.otedama.pool.console.Json;
import io.otedama.pool.console.PoolCommand;
import io.otedama.pool.console.TextTable;
import io.otedama.pool.replica.ReplicaEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code drill} command: measures how quickly a cluster fails over, and verifies that it loses no share and no
 * money.
 */
@Command(
        name = "drill",
        description = "Tests failover: runs a cluster of three local processes, repeatedly injects a fault into"
                + " the leader, and reports how long the next leader takes to accept a share and whether "
                + "anything was lost.",
        footer = {
            "",
            "The drill uses its own chain and miner and touches no other pool. A round takes about 20"
                    + " seconds on two cores.",
            "Its last line is 'drill: rounds=N accepted=A lost=L twice=T unbooked=U'. Exit code 1 "
                    + "means that L, T or U is not 0, that a reward split, credit or payment differs from an "
                    + "independent calculation, or that no node took over."
        })
public final class DrillCommand extends PoolCommand {
    private static final int MAX_ROUNDS = 10_000;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "6",
            description = "Number of faults to inject, 1 to 10000. Default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--faults",
            paramLabel = "FAULT",
            split = ",",
            defaultValue = "kill,pause,cut",
            description = "Faults to choose from at random in each round. kill: kill the leader. pause: freeze it "
                    + "for a while. cut: partition it from the other nodes. restore: kill it after another node"
                    + " was restored from an old backup. settings: kill it while the nodes have different fees."
                    + " block: kill it just as it finds a block. Default ${DEFAULT-VALUE}.")
    private List<Fault> faults = List.of();

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Random seed, to repeat the faults and timing of an earlier run. Default: a new seed.")
    private @Nullable Long seed;

    @Option(names = "--json", description = "Prints JSON instead of a table.")
    private boolean json;

    @Override
    public Integer call() throws IOException {
        new ConfigChecks("--")
                .range("rounds", rounds, 1, MAX_ROUNDS)
                .require(
                        !faults.isEmpty(),
                        "faults",
                        "is empty",
                        "Use kill, pause, cut, restore, settings or block, or leave it out")
                .throwIfAny();
        ReplicaEngine.require();
        long actualSeed = seed == null ? new Random().nextInt(Integer.MAX_VALUE) : seed;
        output().note("seed " + actualSeed);
        Path home = Files.createTempDirectory("otedama-drill");
        boolean isClean = false;
        try (DrillPool pool = new DrillPool(home, Set.copyOf(faults), output());
                Drill drill = new Drill(pool, new Random(actualSeed), output(), stopSignal())) {
            List<Round> completed = drill.runRounds(rounds, List.copyOf(new TreeSet<>(faults)));
            Outcome outcome = drill.settle();
            report(completed, outcome.accepted(), outcome.losses(), outcome.money());
            isClean = outcome.isClean();
        } finally {
            if (isClean) {
                Directories.delete(home);
            } else {
                output().note("The nodes' journals and logs are kept in " + home);
            }
        }
        return isClean ? ExitCode.OK : ExitCode.FAILURE;
    }

    private static Map<String, Distribution> distributions(List<Round> completed) {
        Map<String, Distribution> distributions = new LinkedHashMap<>();
        for (Fault fault : Fault.values()) {
            List<Round> ofFault =
                    completed.stream().filter(round -> round.fault() == fault).toList();
            if (!ofFault.isEmpty()) {
                distributions.put(fault.name().toLowerCase(Locale.ROOT), Distribution.of(ofFault));
            }
        }
        if (!completed.isEmpty()) {
            distributions.put("all", Distribution.of(completed));
        }
        return distributions;
    }

    private void report(List<Round> completed, int accepted, Losses losses, MoneyAudit money) {
        Map<String, Distribution> distributions = distributions(completed);
        if (!losses.isOneJournal()) {
            output().note("The cluster nodes have different ledgers");
        }
        money.differences().forEach(output()::note);
        if (json) {
            Map<String, Object> all = new LinkedHashMap<>();
            all.put("faults", distributions);
            all.put("accepted", accepted);
            all.put("lost", losses.shares());
            all.put("twice", losses.creditedTwice());
            all.put("unbooked", losses.unbooked());
            all.put("blocks", money.blocks());
            all.put("differences", money.differences().size());
            output().printResult(Json.line(all));
            return;
        }
        TextTable table =
                new TextTable("fault", ">rounds", ">next leader, median", ">first share, median", ">90 %", ">longest");
        distributions.forEach((name, times) -> table.row(
                name,
                times.rounds(),
                Round.seconds(times.electedMedianMs()),
                Round.seconds(times.medianMs()),
                Round.seconds(times.in90PercentMs()),
                Round.seconds(times.longestMs())));
        table.lines().forEach(output()::printResult);
        output().printResult("sum: blocks=" + money.blocks() + " differences="
                + money.differences().size());
        output().printResult("drill: rounds=" + completed.size() + " accepted=" + accepted + " lost=" + losses.shares()
                + " twice=" + losses.creditedTwice() + " unbooked=" + losses.unbooked());
    }

    /**
     * The failover times of a set of rounds, in milliseconds.
     *
     * @param electedMedianMs median time until a new leader was elected
     * @param medianMs median time until it accepted a share, which the remaining figures also measure
     * @param in90PercentMs the 90th percentile
     */
    record Distribution(int rounds, long electedMedianMs, long medianMs, long in90PercentMs, long longestMs) {
        private static final double MEDIAN = 0.5;
        private static final double P90 = 0.9;

        /**
         * Computes the distribution.
         *
         * @param rounds at least one round
         */
        static Distribution of(List<Round> rounds) {
            List<Long> elected = rounds.stream().map(Round::electedMs).sorted().toList();
            List<Long> accepted =
                    rounds.stream().map(Round::acceptedMs).sorted().toList();
            return new Distribution(
                    rounds.size(),
                    percentile(elected, MEDIAN),
                    percentile(accepted, MEDIAN),
                    percentile(accepted, P90),
                    percentile(accepted, 1));
        }

        private static long percentile(List<Long> sorted, double fraction) {
            return sorted.get((int) Math.ceil(fraction * sorted.size()) - 1);
        }
    }
}
