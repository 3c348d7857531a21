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

    private final int maxSize;

    private RecentMap(int maxSize, boolean accessOrder) {
        super(16, 0.75f, accessOrder);
        this.maxSize = maxSize;
    }

    /** Creates a map that evicts the entry that was inserted first. */
    public static <K, V> Map<K, V> byAge(int maxSize) {
        return new RecentMap<>(maxSize, false);
    }

    /** Creates a map that evicts the least recently used entry. */
    public static <K, V> Map<K, V> byUse(int maxSize) {
        return new RecentMap<>(maxSize, true);
    }

    /** Creates a set that evicts as {@link #byAge} does. */
    public static <T> Set<T> set(int maxSize) {
        return Collections.newSetFromMap(byAge(maxSize));
    }

    /** Like {@link #set}, but thread-safe. */
    public static <T> Set<T> synchronizedSet(int maxSize) {
        return Collections.synchronizedSet(set(maxSize));
    }

    /** Removes the oldest matching elements until at most {@code maxSize} matching ones remain. */
    public static <T> void trim(Collection<T> oldestFirst, Predicate<T> filter, int maxSize) {
        long surplus = oldestFirst.stream().filter(filter).count() - maxSize;
        for (Iterator<T> iterator = oldestFirst.iterator(); surplus > 0; ) {
            if (filter.test(iterator.next())) {
                iterator.remove();
                surplus--;
            }
        }
    }

    /** Removes the oldest elements until the rest take at most {@code maxBytes}. The newest is always kept. */
    public static <T> void trimBytes(Collection<T> oldestFirst, ToLongFunction<T> size, long maxBytes) {
        long bytes = oldestFirst.stream().mapToLong(size).sum();
        for (Iterator<T> iterator = oldestFirst.iterator(); bytes > maxBytes && oldestFirst.size() > 1; ) {
            bytes -= size.applyAsLong(iterator.next());
            iterator.remove();
        }
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > maxSize;
    }
}
