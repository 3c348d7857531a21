package io.otedama.security;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A fixed-capacity map for per-client state. When it is full, a new key evicts the lowest-ranked of {@value #SAMPLE}
 * sampled entries, so a flood of new addresses displaces other idle ones rather than known miners or offenders.
 * Thread-safe: it is split into stripes, each with a briefly held lock.
 */
final class BoundedTable<K, E extends BoundedTable.Ranked> {
    /** The number of entries sampled to choose one for eviction. */
    static final int SAMPLE = 16;

    /**
     * The distance between sampled slots. A prime, so that entries that were added together are not sampled together.
     */
    private static final int STRIDE = 7_919;

    private static final int MAX_SHELVES = 16;
    private static final int LEAST_PER_SHELF = 1_024;

    /** An entry that can rank how important it is to keep. */
    interface Ranked {
        /**
         * Returns how important the entry is to keep; the lowest is evicted first.
         *
         * @return 0 if evicting the entry would lose nothing
         */
        long interest(long nowNs, long nowMillis);
    }

    private record Slot<K, E>(K key, E entry) {}

    private final class Shelf {
        private final int max;
        private final Map<K, Slot<K, E>> byKey = new HashMap<>();
        private final List<Slot<K, E>> slots = new ArrayList<>();
        private int hand;

        private Shelf(int max) {
            this.max = max;
        }

        synchronized @Nullable E find(K key) {
            Slot<K, E> slot = byKey.get(key);
            return slot == null ? null : slot.entry();
        }

        synchronized E get(K key, Function<K, E> maker, long nowNs, long nowMillis) {
            Slot<K, E> slot = byKey.get(key);
            if (slot == null) {
                slot = new Slot<>(key, maker.apply(key));
                if (slots.size() < max) {
                    slots.add(slot);
                } else {
                    Slot<K, E> old = slots.set(leastInteresting(nowNs, nowMillis), slot);
                    byKey.remove(old.key());
                    onForgotten.accept(old.entry());
                }
                byKey.put(key, slot);
            }
            return slot.entry();
        }

        private int leastInteresting(long nowNs, long nowMillis) {
            int best = hand;
            long least = Long.MAX_VALUE;
            for (int i = 0; i < Math.min(SAMPLE, slots.size()) && least > 0; i++) {
                long interest = slots.get(hand).entry().interest(nowNs, nowMillis);
                if (interest < least) {
                    least = interest;
                    best = hand;
                }
                hand = (hand + STRIDE) % slots.size();
            }
            return best;
        }

        synchronized List<Slot<K, E>> copy() {
            return new ArrayList<>(slots);
        }

        synchronized int size() {
            return slots.size();
        }
    }

    private final Consumer<E> onForgotten;
    private final List<Shelf> shelves = new ArrayList<>();

    /**
     * @param max the maximum number of entries, at least 1
     * @param onForgotten called with each evicted entry; must not access this table
     */
    BoundedTable(int max, Consumer<E> onForgotten) {
        this.onForgotten = onForgotten;
        int count = Math.max(1, Math.min(MAX_SHELVES, max / LEAST_PER_SHELF));
        for (int i = 0; i < count; i++) {
            shelves.add(new Shelf(max / count));
        }
    }

    /** Returns the entry for the key, or null if there is none. */
    @Nullable
    E find(K key) {
        return shelf(key).find(key);
    }

    /** Returns the entry for the key, creating it if there is none. */
    E get(K key, Function<K, E> maker, long nowNs, long nowMillis) {
        return shelf(key).get(key, maker, nowNs, nowMillis);
    }

    /**
     * Visits every entry that is present throughout the call. Entries added or evicted meanwhile may or may not be
     * visited.
     */
    void forEach(Consumer<E> action) {
        for (Shelf shelf : shelves) {
            shelf.copy().forEach(slot -> action.accept(slot.entry()));
        }
    }

    int size() {
        return shelves.stream().mapToInt(Shelf::size).sum();
    }

    private Shelf shelf(K key) {
        int hash = key.hashCode() * 0x9E3779B9;
        return shelves.get((hash >>> 16) % shelves.size());
    }
}
