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

/** Shows how quickly a pool on several machines goes on, and that it loses nothing. */
@Command(
        name = "drill",
        description =
                "Runs a pool on three machines, each a process here, strikes the one that leads again and again, and"
                        + " shows how long it takes until the next one accepts a share, and what was lost.",
        footer = {
            "",
            "It has a chain and a miner of its own, and touches no other pool. A round takes about 20 seconds of two"
                    + " cores.",
            "Its last line is 'drill: rounds=N accepted=A lost=L twice=T unbooked=U'. Exit code 1 means that L, T or U"
                    + " is not 0, that a split, credit or payment differs from a plain sum, or that nobody went on."
        })
public final class DrillCommand extends PoolCommand {
    private static final int MAX_ROUNDS = 10_000;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            defaultValue = "6",
            description = "Faults, 1 to 10000. Default ${DEFAULT-VALUE}.")
    private int rounds;

    @Option(
            names = "--faults",
            paramLabel = "FAULT",
            split = ",",
            defaultValue = "kill,pause,cut",
            description =
                    "What happens to the member that leads: kill ends its process, pause stops it for a while, cut"
                            + " parts it from the others. It is killed with restore after another member was put back"
                            + " from an older copy, with settings among members that have other fees, with block as it"
                            + " finds one. Default ${DEFAULT-VALUE}, one of them at random each time.")
    private List<Fault> faults = List.of();

    @Option(
            names = "--seed",
            paramLabel = "N",
            description =
                    "Chooses faults and moments as the run did that named this number. Default: another each time.")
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
                        "names none",
                        "Use kill, pause, cut, restore, settings or block, or leave it out")
                .throwIfAny();
        ReplicaEngine.require();
        long number = seed == null ? new Random().nextInt(Integer.MAX_VALUE) : seed;
        output().note("seed " + number);
        Path home = Files.createTempDirectory("otedama-drill");
        boolean isClean = false;
        try (DrillPool pool = new DrillPool(home, Set.copyOf(faults), output());
                Drill drill = new Drill(pool, new Random(number), output(), stop())) {
            List<Round> done = drill.rounds(rounds, List.copyOf(new TreeSet<>(faults)));
            Drill.Outcome outcome = drill.settle();
            report(done, outcome.accepted(), outcome.losses(), outcome.money());
            isClean = outcome.isClean();
        } finally {
            if (isClean) {
                Directories.delete(home);
            } else {
                output().note("journals and logs of the members stay in " + home);
            }
        }
        return isClean ? ExitCode.OK : ExitCode.FAILURE;
    }

    private static Map<String, Distribution> distributions(List<Round> done) {
        Map<String, Distribution> distributions = new LinkedHashMap<>();
        for (Fault fault : Fault.values()) {
            List<Round> same =
                    done.stream().filter(round -> round.fault() == fault).toList();
            if (!same.isEmpty()) {
                distributions.put(fault.name().toLowerCase(Locale.ROOT), Distribution.of(same));
            }
        }
        if (!done.isEmpty()) {
            distributions.put("all", Distribution.of(done));
        }
        return distributions;
    }

    private void report(List<Round> done, int accepted, Losses losses, MoneyAudit money) {
        Map<String, Distribution> distributions = distributions(done);
        if (!losses.isOneJournal()) {
            output().note("the members have different books");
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
            output().contract(Json.line(all));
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
        table.lines().forEach(output()::contract);
        output().contract("sum: blocks=" + money.blocks() + " differences="
                + money.differences().size());
        output().contract("drill: rounds=" + done.size() + " accepted=" + accepted + " lost=" + losses.shares()
                + " twice=" + losses.creditedTwice() + " unbooked=" + losses.unbooked());
    }

    /**
     * How long some rounds took, in milliseconds.
     *
     * @param electedMedianMs until the next member led
     * @param medianMs until it had accepted a share; so are the others
     * @param in90PercentMs that nine of ten do not exceed
     */
    record Distribution(int rounds, long electedMedianMs, long medianMs, long in90PercentMs, long longestMs) {
        private static final double MEDIAN = 0.5;
        private static final double MOST = 0.9;

        /**
         * @param rounds at least one
         */
        static Distribution of(List<Round> rounds) {
            List<Long> elected = rounds.stream().map(Round::electedMs).sorted().toList();
            List<Long> accepted =
                    rounds.stream().map(Round::acceptedMs).sorted().toList();
            return new Distribution(
                    rounds.size(), at(elected, MEDIAN), at(accepted, MEDIAN), at(accepted, MOST), at(accepted, 1));
        }

        private static long at(List<Long> sorted, double share) {
            return sorted.get((int) Math.ceil(share * sorted.size()) - 1);
        }
    }
}
