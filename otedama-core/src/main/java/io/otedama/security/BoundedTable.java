package io.otedama.security;

import io.otedama.internal.Quota;
import io.otedama.spi.PoolClock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A map for per-client state. An entry that is in use stays, and its user pays for it. Idle entries are bounded in number and
 * in bytes: one more evicts the lowest-ranked of {@value #SAMPLE} sampled ones, so a flood of new addresses displaces other idle
 * ones rather than known miners or offenders. Thread-safe: it is split into stripes, each with a briefly held lock.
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

    /** The heap that the table itself takes for an entry. */
    static final int SLOT_BYTES = 88;

    /** An entry that knows its size, and how important it is to keep. */
    interface Ranked {
        /**
         * Returns how important the entry is to keep; the lowest is evicted first.
         *
         * @return 0 if evicting the entry would lose nothing
         */
        long priority(long nowNs, long nowMillis);

        /** Returns the heap that the entry and its key keep reachable. It may grow only while the entry is in use. */
        int bytes();
    }

    private static final class Slot<K, E> {
        final K key;
        final E entry;
        int users;

        // Valid while the slot is idle.
        int index;
        int bytes;

        Slot(K key, E entry) {
            this.key = key;
            this.entry = entry;
        }
    }

    private final class Stripe {
        private final int capacity;
        private final Quota quota;
        private final Map<K, Slot<K, E>> byKey = new HashMap<>();
        private final List<Slot<K, E>> idle = new ArrayList<>();
        private int sampleCursor;

        private Stripe(int capacity, Quota quota) {
            this.capacity = capacity;
            this.quota = quota;
        }

        synchronized @Nullable E find(K key) {
            Slot<K, E> slot = byKey.get(key);
            return slot == null ? null : slot.entry;
        }

        synchronized E getOrCreate(K key, Function<K, E> factory) {
            E entry = find(key);
            if (entry == null) {
                entry = acquire(key, factory);
                release(key);
            }
            return entry;
        }

        synchronized E acquire(K key, Function<K, E> factory) {
            Slot<K, E> slot = byKey.get(key);
            if (slot == null) {
                slot = new Slot<>(key, factory.apply(key));
                byKey.put(key, slot);
            } else if (slot.users == 0) {
                removeIdle(slot);
            }
            slot.users++;
            return slot.entry;
        }

        synchronized void release(K key) {
            Slot<K, E> slot = Objects.requireNonNull(byKey.get(key));
            if (--slot.users == 0) {
                if (idle.size() >= capacity) {
                    evictOne();
                }
                slot.bytes = SLOT_BYTES + slot.entry.bytes();
                quota.add(slot.bytes, this::evictOne);
                slot.index = idle.size();
                idle.add(slot);
            }
        }

        private void removeIdle(Slot<K, E> slot) {
            Slot<K, E> last = idle.remove(idle.size() - 1);
            if (slot.index < idle.size()) {
                last.index = slot.index;
                idle.set(slot.index, last);
            }
            quota.remove(slot.bytes);
        }

        private boolean evictOne() {
            if (idle.isEmpty()) {
                return false;
            }
            Slot<K, E> victim = idle.get(selectVictim(clock.nanoTime(), clock.epochMillis()));
            removeIdle(victim);
            byKey.remove(victim.key);
            onEvicted.accept(victim.entry);
            return true;
        }

        private int selectVictim(long nowNs, long nowMillis) {
            int victim = 0;
            long minPriority = Long.MAX_VALUE;
            for (int i = 0; i < Math.min(SAMPLE, idle.size()) && minPriority > 0; i++) {
                sampleCursor = (sampleCursor + (idle.size() == STRIDE ? 1 : STRIDE)) % idle.size();
                long priority = idle.get(sampleCursor).entry.priority(nowNs, nowMillis);
                if (priority < minPriority) {
                    minPriority = priority;
                    victim = sampleCursor;
                }
            }
            return victim;
        }

        synchronized List<Slot<K, E>> copy() {
            return new ArrayList<>(byKey.values());
        }

        synchronized int size() {
            return byKey.size();
        }
    }

    private final PoolClock clock;
    private final Consumer<E> onEvicted;
    private final List<Stripe> stripes = new ArrayList<>();

    /**
     * @param capacity the maximum number of idle entries, at least 1
     * @param quota pays for the idle entries
     * @param onEvicted called with each evicted entry; must not access this table
     */
    BoundedTable(int capacity, Quota quota, PoolClock clock, Consumer<E> onEvicted) {
        this.clock = clock;
        this.onEvicted = onEvicted;
        int count = Math.max(1, Math.min(MAX_STRIPES, capacity / MIN_ENTRIES_PER_STRIPE));
        for (int i = 0; i < count; i++) {
            stripes.add(new Stripe(capacity / count, quota.part(1, count)));
        }
    }

    /** Returns the entry for the key, or null if there is none. */
    @Nullable
    E find(K key) {
        return stripeFor(key).find(key);
    }

    /** Returns the entry for the key, creating an idle one if there is none. */
    E getOrCreate(K key, Function<K, E> factory) {
        return stripeFor(key).getOrCreate(key, factory);
    }

    /** Returns the entry for the key, creating it if there is none, and keeps it in use until {@link #release}. */
    E acquire(K key, Function<K, E> factory) {
        return stripeFor(key).acquire(key, factory);
    }

    /** Ends one use of an entry. */
    void release(K key) {
        stripeFor(key).release(key);
    }

    /**
     * Visits every entry that is present throughout the call. Entries added or evicted meanwhile may or may not be
     * visited.
     */
    void forEach(Consumer<E> action) {
        for (Stripe stripe : stripes) {
            stripe.copy().forEach(slot -> action.accept(slot.entry));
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
