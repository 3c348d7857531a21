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

    private static final int MAX_STRIPES = 16;
    private static final int MIN_ENTRIES_PER_STRIPE = 1_024;

    /** An entry that can rank how important it is to keep. */
    interface Ranked {
        /**
         * Returns how important the entry is to keep; the lowest is evicted first.
         *
         * @return 0 if evicting the entry would lose nothing
         */
        long priority(long nowNs, long nowMillis);
    }

    private record Slot<K, E>(K key, E entry) {}

    private final class Stripe {
        private final int capacity;
        private final Map<K, Slot<K, E>> byKey = new HashMap<>();
        private final List<Slot<K, E>> slots = new ArrayList<>();
        private int sampleCursor;

        private Stripe(int capacity) {
            this.capacity = capacity;
        }

        synchronized @Nullable E find(K key) {
            Slot<K, E> slot = byKey.get(key);
            return slot == null ? null : slot.entry();
        }

        synchronized E getOrCreate(K key, Function<K, E> factory, long nowNs, long nowMillis) {
            Slot<K, E> slot = byKey.get(key);
            if (slot == null) {
                slot = new Slot<>(key, factory.apply(key));
                if (slots.size() < capacity) {
                    slots.add(slot);
                } else {
                    Slot<K, E> evicted = slots.set(selectVictim(nowNs, nowMillis), slot);
                    byKey.remove(evicted.key());
                    onEvicted.accept(evicted.entry());
                }
                byKey.put(key, slot);
            }
            return slot.entry();
        }

        private int selectVictim(long nowNs, long nowMillis) {
            int victim = sampleCursor;
            long minPriority = Long.MAX_VALUE;
            for (int i = 0; i < Math.min(SAMPLE, slots.size()) && minPriority > 0; i++) {
                long priority = slots.get(sampleCursor).entry().priority(nowNs, nowMillis);
                if (priority < minPriority) {
                    minPriority = priority;
                    victim = sampleCursor;
                }
                sampleCursor = (sampleCursor + STRIDE) % slots.size();
            }
            return victim;
        }

        synchronized List<Slot<K, E>> copy() {
            return new ArrayList<>(slots);
        }

        synchronized int size() {
            return slots.size();
        }
    }

    private final Consumer<E> onEvicted;
    private final List<Stripe> stripes = new ArrayList<>();

    /**
     * @param capacity the maximum number of entries, at least 1
     * @param onEvicted called with each evicted entry; must not access this table
     */
    BoundedTable(int capacity, Consumer<E> onEvicted) {
        this.onEvicted = onEvicted;
        int count = Math.max(1, Math.min(MAX_STRIPES, capacity / MIN_ENTRIES_PER_STRIPE));
        for (int i = 0; i < count; i++) {
            stripes.add(new Stripe(capacity / count));
        }
    }

    /** Returns the entry for the key, or null if there is none. */
    @Nullable
    E find(K key) {
        return stripeFor(key).find(key);
    }

    /** Returns the entry for the key, creating it if there is none. */
    E getOrCreate(K key, Function<K, E> factory, long nowNs, long nowMillis) {
        return stripeFor(key).getOrCreate(key, factory, nowNs, nowMillis);
    }

    /**
     * Visits every entry that is present throughout the call. Entries added or evicted meanwhile may or may not be
     * visited.
     */
    void forEach(Consumer<E> action) {
        for (Stripe stripe : stripes) {
            stripe.copy().forEach(slot -> action.accept(slot.entry()));
        }
    }

    int size() {
        return stripes.stream().mapToInt(Stripe::size).sum();
    }

    private Stripe stripeFor(K key) {
        int hash = key.hashCode() * 0x9E3779B9;
        return stripes.get((hash >>> 16) % stripes.size());
    }
}
