package io.otedama.simulation.oracle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One coin's approved sheets. A miner's part replaces all that it had earned from the work that the restore lost, and must
 * be paid exactly. A sheet that another restore has lost may have been paid, until the next sheet replaces it too.
 */
final class ApprovedSheets {
    private final ObservedChain chain;
    private final List<Sheet> booked = new ArrayList<>();
    private final List<Sheet> lost = new ArrayList<>();

    /** The sheets whose rewards a reorganisation has removed. As with any lost block, their unpaid parts are reversed. */
    private final List<Sheet> reorganised = new ArrayList<>();

    ApprovedSheets(ObservedChain chain) {
        this.chain = chain;
    }

    void add(Sheet sheet) {
        lost.clear();
        booked.add(sheet);
    }

    /** Returns the action that restores a backup taken now. */
    Runnable backup() {
        int kept = booked.size();
        return () -> {
            List<Sheet> later = booked.subList(kept, booked.size());
            lost.addAll(later);
            later.clear();
        };
    }

    void observeLoss() {
        for (Sheet sheet : booked) {
            if (!reorganised.contains(sheet)
                    && sheet.blocks().stream().anyMatch(block -> chain.confirmations(block) == 0)) {
                reorganised.add(sheet);
            }
        }
    }

    Bounds earned(String miner) {
        Bounds earned = new Bounds(0, lostParts(miner));
        for (Sheet sheet : booked) {
            long part = sheet.row(miner).part();
            earned = earned.plus(new Bounds(reorganised.contains(sheet) ? Math.min(0, part) : part, part));
        }
        return earned;
    }

    /** Returns a miner's parts on the sheets of the latest restore that has any. */
    long latestParts(String miner) {
        long parts = 0;
        for (Sheet sheet : booked) {
            parts = sheet.row(miner).part() + (sheet.isFirst() ? 0 : parts);
        }
        return parts;
    }

    /** Returns the sum of the divided rewards whose blocks match. */
    long rewardsOf(Predicate<String> isIncluded) {
        return Stream.concat(booked.stream(), lost.stream())
                .flatMap(sheet -> sheet.rewards().entrySet().stream())
                .filter(reward -> isIncluded.test(reward.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /** Returns a miner's parts on the sheets that a restore has lost. */
    long lostParts(String miner) {
        return lost.stream()
                .mapToLong(sheet -> Math.max(0, sheet.row(miner).part()))
                .sum();
    }
}
