package io.otedama.simulation.oracle;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The shares that one regional server has acknowledged. As {@code docs/guides/regions.md} says, they count in the order in which
 * the main pool books them, and a restored main pool books again what its backup lacks.
 */
public final class RegionalShares implements ShareLog {
    private final Oracle oracle;
    private final List<Entry> entries = new ArrayList<>();
    private int booked;

    /** The main pool's terms at the last contact, by which the server builds its coinbases. */
    private Terms knownTerms;

    /** @param restores how often the main pool had been restored when the share was mined */
    private record Entry(
            String miner,
            long work,
            JobValue job,
            int restores,
            Map<ObservedChain, String> blocks,
            List<Share> bookings) {}

    RegionalShares(Oracle oracle) {
        this.oracle = oracle;
    }

    @Override
    public void share(String miner, long work, JobValue job) {
        entries.add(new Entry(miner, work, job, oracle.restoreCount(), new HashMap<>(), new ArrayList<>()));
    }

    @Override
    public void found(ObservedChain chain, String block) {
        Entry finder = entries.get(entries.size() - 1);
        if (knownTerms.direct() && chain.coinbasePays(block, finder.miner)) {
            oracle.earningsOn(chain).paidToFinder(block, finder.miner, knownTerms.feeBasisPoints());
        } else {
            finder.blocks.put(chain, block);
        }
    }

    /**
     * Notes that the main pool and the server have exchanged everything.
     *
     * @param isReachable whether the main pool can reach a chain's node, and so sees that a late block has matured
     */
    public void book(Predicate<ObservedChain> isReachable) {
        knownTerms = oracle.terms();
        for (Entry entry : unbooked()) {
            Share share = oracle.book(entry.miner, entry.work, entry.job, entry.bookings);
            oracle.onRegionalWork(entry.restores);
            entry.blocks.forEach((chain, block) -> {
                oracle.earningsOn(chain).found(block, share, share, entry.restores < oracle.restoreCount());
                if (isReachable.test(chain)) {
                    oracle.earningsOn(chain).observeMaturity();
                }
            });
        }
        booked = entries.size();
    }

    private List<Entry> unbooked() {
        return entries.subList(booked, entries.size());
    }

    /** Returns whether a block waits that the main pool had booked before its restore. */
    public boolean hasBlockToRebook() {
        return unbooked().stream().anyMatch(entry -> !entry.blocks.isEmpty() && !entry.bookings.isEmpty());
    }

    /** Returns the number of accepted shares that are not lost. */
    public long accepted() {
        return entries.stream().filter(entry -> entry.work > 0).count();
    }

    /** Returns the present end of the server's journal, for {@link #loseAfter}. */
    public int position() {
        return entries.size();
    }

    /** Notes that the server's journal has lost its end. What the main pool has booked of that still counts. */
    public void loseAfter(int position) {
        entries.subList(Math.max(position, booked), entries.size()).clear();
    }

    /** Returns the action that restores a backup of the main pool taken now. */
    Runnable mainBackup() {
        int bookedInBackup = booked;
        return () -> booked = bookedInBackup;
    }
}
