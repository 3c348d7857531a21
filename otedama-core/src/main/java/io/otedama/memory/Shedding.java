package io.otedama.memory;

import io.otedama.security.Source;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Chooses the clients to close when the budget runs low: those that hold most and have done least work. Call with the budget's lock.
 *
 * <ol>
 *   <li>Idle clients, which have no recent work, go first. The address that holds most is trimmed first, from its largest and
 *       then its oldest client. They keep some room, because every miner starts as one.
 *   <li>Working clients follow, by their {@link Rank}, and within it from the one with the least work per byte.
 * </ol>
 */
final class Shedding {
    /** The memory of a few ordinary miners. */
    static final long ORDINARY_BYTES = 32 * 1_024;

    private static final Comparator<Entry> NEWEST_FIRST = Comparator.comparingLong(entry -> entry.ageNs);
    private static final Comparator<Entry> SMALLEST_FIRST = Comparator.comparingLong(entry -> entry.client.bytes);
    private static final Comparator<Entry> LEAST_PRODUCTIVE_FIRST = Comparator.comparingDouble(Entry::workPerByte);

    private final List<Entry> idle = new ArrayList<>();
    private final List<Entry> working = new ArrayList<>();
    private final List<Client> chosen = new ArrayList<>();
    private long chosenBytes;

    /** The order in which working clients are closed. */
    private enum Rank {
        /** Does no better than the pool's average, at an address that has better clients. */
        WEAK,

        /** Among the best {@link #ORDINARY_BYTES} of its address. These keep some room, so a farm cannot displace every small miner. */
        ORDINARY,

        STRONG
    }

    private static final class Entry {
        final Client client;
        final long ageNs;

        /** Read once, because shares arrive during a sort. */
        final double hashrate;

        /** The bytes of this client and of those at its address that would be closed later. */
        long addressBytes;

        Entry(Client client, long nowNs) {
            this.client = client;
            this.ageNs = nowNs - client.admittedNs;
            this.hashrate = client.hashrate(nowNs);
        }

        double workPerByte() {
            return hashrate / Math.max(client.bytes, 1);
        }
    }

    Shedding(List<Client> clients, long nowNs) {
        for (Client client : clients) {
            Entry entry = new Entry(client, nowNs);
            (entry.hashrate > 0 ? working : idle).add(entry);
        }
    }

    /** Chooses idle clients until the choice reaches {@code wantedBytes}, or the rest hold no more than {@code keptBytes}. */
    void chooseIdle(long wantedBytes, long keptBytes) {
        idle.sort(SMALLEST_FIRST.thenComparing(NEWEST_FIRST));
        long enough = Math.min(wantedBytes, chosenBytes + sumByAddress(idle) - keptBytes);
        idle.sort(Comparator.<Entry>comparingLong(entry -> entry.addressBytes)
                .thenComparing(NEWEST_FIRST)
                .reversed());
        choose(idle, enough);
    }

    /** Chooses working clients until the choice reaches {@code wantedBytes}. The ordinary ones keep {@code keptBytes}. */
    void chooseWorking(long wantedBytes, long keptBytes) {
        if (chosenBytes >= wantedBytes) {
            return;
        }
        working.sort(LEAST_PRODUCTIVE_FIRST.reversed());
        double average = working.stream().mapToDouble(entry -> entry.hashrate).sum() / sumByAddress(working);
        Map<Rank, List<Entry>> ranks = working.stream()
                .sorted(LEAST_PRODUCTIVE_FIRST)
                .collect(Collectors.groupingBy(entry -> rankOf(entry, average)));
        for (Rank rank : Rank.values()) {
            List<Entry> entries = ranks.getOrDefault(rank, List.of());
            long bytes = entries.stream().mapToLong(entry -> entry.client.bytes).sum();
            choose(entries, Math.min(wantedBytes, chosenBytes + bytes - (rank == Rank.ORDINARY ? keptBytes : 0)));
        }
    }

    private static Rank rankOf(Entry entry, double averageWorkPerByte) {
        if (entry.addressBytes <= ORDINARY_BYTES) {
            return Rank.ORDINARY;
        }
        // Among equal clients, rounding must not make them all strong.
        return entry.workPerByte() > averageWorkPerByte * (1 + 1e-6) ? Rank.STRONG : Rank.WEAK;
    }

    /** Sets the running sum of each address in this order, and returns the total. */
    private static long sumByAddress(List<Entry> entries) {
        Map<Source, Long> sums = new HashMap<>();
        long total = 0;
        for (Entry entry : entries) {
            entry.addressBytes = sums.merge(entry.client.source(), entry.client.bytes, Long::sum);
            total += entry.client.bytes;
        }
        return total;
    }

    private void choose(List<Entry> candidates, long enoughBytes) {
        for (int i = 0; i < candidates.size() && chosenBytes < enoughBytes; i++) {
            Client client = candidates.get(i).client;
            chosen.add(client);
            chosenBytes += client.bytes;
        }
    }

    List<Client> chosen() {
        return chosen;
    }
}
