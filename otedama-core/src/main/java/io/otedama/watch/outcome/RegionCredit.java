package io.otedama.watch.outcome;

import io.otedama.internal.Plurals;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Checks that the main pool books as many shares as each regional server acknowledges. It compares two independent
 * counts, and so does not rely on the journal positions. Not thread-safe.
 */
final class RegionCredit {
    /** Longer than a restart of the main pool or the broker. */
    private static final long MAX_DELAY_NS = TimeUnit.MINUTES.toNanos(10);

    private final CheckedCoin coin;

    /** For each server, the oldest observed count of acknowledged shares that the ledger has not reached. */
    private final Map<String, Awaited> awaited = new HashMap<>();

    private record Awaited(long run, long shares, long sinceNs) {}

    RegionCredit(CheckedCoin coin) {
        this.coin = coin;
    }

    List<Finding> evaluate(long nowNs, List<RegionTally> tallies) {
        List<Finding> findings = new ArrayList<>();
        for (RegionTally tally : tallies) {
            Awaited oldest = awaited.get(tally.server());
            if (oldest == null
                    || oldest.run != tally.run()
                    || tally.bookedShares() < 0
                    || tally.bookedShares() >= oldest.shares) {
                awaited.put(tally.server(), new Awaited(tally.run(), tally.acceptedShares(), nowNs));
            } else if (nowNs - oldest.sinceNs > MAX_DELAY_NS) {
                findings.add(finding(tally));
            }
        }
        return findings;
    }

    private Finding finding(RegionTally tally) {
        long missing = tally.acceptedShares() - tally.bookedShares();
        long atStake = coin.valueOf(tally.acceptedWork() * missing / tally.acceptedShares());
        String detail = "the ledger lacks " + Plurals.count(missing, "share") + " of regional server " + tally.server()
                + ", about " + coin.format(atStake);
        return new Finding(Problem.NOT_BOOKED, detail, atStake, Map.of(), true);
    }
}
