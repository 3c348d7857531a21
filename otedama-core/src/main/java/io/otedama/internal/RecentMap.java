package io.otedama.internal;

import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** A bounded map that evicts its oldest or least recently used entry when full. Not thread-safe. */
public final class RecentMap<K, V> extends LinkedHashMap<K, V> {
    private static final long serialVersionUID = 1L;

    private final int most;

    private RecentMap(int most, boolean byUse) {
        super(16, 0.75f, byUse);
        this.most = most;
    }

    /** Creates a map that evicts the entry that was inserted first. */
    public static <K, V> Map<K, V> byAge(int most) {
        return new RecentMap<>(most, false);
    }

    /** Creates a map that evicts the least recently used entry. */
    public static <K, V> Map<K, V> byUse(int most) {
        return new RecentMap<>(most, true);
    }

    /** Creates a set that evicts as {@link #byAge} does. */
    public static <T> Set<T> set(int most) {
        return Collections.newSetFromMap(byAge(most));
    }

    /** Like {@link #set}, but thread-safe. */
    public static <T> Set<T> sharedSet(int most) {
        return Collections.synchronizedSet(set(most));
    }

    /** Removes the oldest matching elements until at most {@code maxSize} matching ones remain. */
    public static <T> void trim(Collection<T> oldestFirst, Predicate<T> counts, int most) {
        long surplus = oldestFirst.stream().filter(counts).count() - most;
        for (Iterator<T> next = oldestFirst.iterator(); surplus > 0; ) {
            if (counts.test(next.next())) {
                next.remove();
                surplus--;
            }
        }
    }

    /** Removes the oldest elements until the rest take at most {@code maxBytes}. The newest is always kept. */
    public static <T> void trimBytes(Collection<T> oldestFirst, ToLongFunction<T> size, long most) {
        long bytes = oldestFirst.stream().mapToLong(size).sum();
        for (Iterator<T> next = oldestFirst.iterator(); bytes > most && oldestFirst.size() > 1; ) {
            bytes -= size.applyAsLong(next.next());
            next.remove();
        }
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > most;
    }
}
