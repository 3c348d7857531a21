package io.otedama.simulation.oracle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * One coin's approved sheets. A miner's part replaces all that it had earned from the work that the restore lost, and must
 * be paid exactly. A sheet that another restore has lost may have been paid, until the next sheet replaces it too.
 */
final class ApprovedSheets {
    private final ObservedChain chain;
    private final List<Sheet> booked = new ArrayList<>();
    private final List<Sheet> lost = new ArrayList<>();

    /** The rewards that any sheet has divided, by block. */
    private final Map<String, Long> rewards = new HashMap<>();

    /** For each restore so far, how many of the booked sheets are from before it. */
    private final List<Integer> sheetsBeforeRestore = new ArrayList<>();

    /** The index of the first booked sheet whose lost work a regional server has sent after its approval. */
    private int firstWithLateWork = Integer.MAX_VALUE;

    ApprovedSheets(ObservedChain chain) {
        this.chain = chain;
    }

    void add(Sheet sheet) {
        lost.clear();
        booked.add(sheet);
        rewards.putAll(sheet.rewards());
    }

    /** Returns the action that restores a backup taken now. */
    Runnable backup() {
        int kept = booked.size();
        int withLateWork = firstWithLateWork;
        return () -> {
            firstWithLateWork = withLateWork;
            sheetsBeforeRestore.replaceAll(count -> Math.min(count, kept));
            sheetsBeforeRestore.add(kept);
            List<Sheet> later = booked.subList(kept, booked.size());
            lost.addAll(later);
            later.clear();
        };
    }

    Bounds earned(String miner) {
        Bounds earned = new Bounds(0, lostParts(miner));
        for (Sheet sheet : booked) {
            earned = earned.plus(Bounds.exactly(sheet.row(miner).part()));
        }
        return earned;
    }

    int restoreCount() {
        return sheetsBeforeRestore.size();
    }

    /** Notes the booking of a regional share that was mined after this many restores. */
    void onRegionalWork(int restores) {
        if (restores < restoreCount() && sheetsBeforeRestore.get(restores) < booked.size()) {
            firstWithLateWork = Math.min(firstWithLateWork, sheetsBeforeRestore.get(restores));
        }
    }

    /** Returns what a miner still has of its parts on the sheets whose lost work has arrived since. */
    long revocableParts(String miner) {
        return Math.max(
                0,
                booked.stream()
                        .skip(firstWithLateWork)
                        .mapToLong(sheet -> sheet.row(miner).part())
                        .sum());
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
        return rewards.entrySet().stream()
                .filter(reward -> isIncluded.test(reward.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /** See {@link Oracle#reorganisedRewardsInLedger}. */
    long reorganisedRewards() {
        return rewardsOf(block -> isBooked(block) && isReorganised(block));
    }

    /** See {@link Oracle#costOfWithdrawnRewards}. */
    long costOfWithdrawnRewards(Predicate<String> hasArrived) {
        long late = rewardsOf(block -> isBooked(block) && !isReorganised(block) && hasArrived.test(block));
        long takenBack = booked.stream().mapToLong(Sheet::takenBack).sum();
        long onLostSheets = rewardsOf(block -> !isBooked(block) && (isReorganised(block) || hasArrived.test(block)));
        long deficits = booked.stream()
                .mapToLong(sheet -> Math.max(0, -sheet.poolPart()))
                .sum();
        return reorganisedRewards() + Math.max(0, late - Math.max(0, takenBack)) + Math.min(onLostSheets, deficits);
    }

    /** Returns a new set of the blocks whose rewards the ledger's sheets have divided. */
    Set<String> bookedBlocks() {
        return rewards.keySet().stream().filter(this::isBooked).collect(Collectors.toCollection(HashSet::new));
    }

    private boolean isBooked(String block) {
        return booked.stream().anyMatch(sheet -> sheet.rewards().containsKey(block));
    }

    private boolean isReorganised(String block) {
        return chain.confirmations(block) == 0;
    }

    /** Returns a miner's parts on the sheets that a restore has lost. */
    long lostParts(String miner) {
        return lost.stream()
                .mapToLong(sheet -> Math.max(0, sheet.row(miner).part()))
                .sum();
    }
}
