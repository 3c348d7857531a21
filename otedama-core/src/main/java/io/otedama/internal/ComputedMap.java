package io.otedama.internal;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A read-only map that creates each entry when it is read, and so needs no memory for them. */
public final class ComputedMap<K, V> extends AbstractMap<K, V> {
    private final int size;
    private final IntFunction<Map.Entry<K, V>> entries;
    private final @Nullable ToIntFunction<Object> indexOf;

    private ComputedMap(int size, IntFunction<Map.Entry<K, V>> entries, @Nullable ToIntFunction<Object> indexOf) {
        this.size = size;
        this.entries = entries;
        this.indexOf = indexOf;
    }

    /** Returns a map of the entries from index 0 on, whose keys must be distinct. A lookup iterates over them. */
    public static <K, V> Map<K, V> of(int size, IntFunction<Map.Entry<K, V>> entries) {
        return new ComputedMap<>(size, entries, null);
    }

    /** Returns a map from ascending ids. The function receives an index into that array. */
    public static <V> Map<Integer, V> ofIds(int[] ids, IntFunction<V> values) {
        return new ComputedMap<>(
                ids.length,
                index -> Map.entry(ids[index], values.apply(index)),
                key -> key instanceof Integer id ? Arrays.binarySearch(ids, id) : -1);
    }

    @Override
    public @Nullable V get(Object key) {
        if (indexOf == null) {
            return super.get(key);
        }
        int index = indexOf.applyAsInt(key);
        return index < 0 ? null : entries.apply(index).getValue();
    }

    @Override
    public boolean containsKey(Object key) {
        return get(key) != null;
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Map.Entry<K, V>> iterator() {
                return IntStream.range(0, size).mapToObj(entries).iterator();
            }

            @Override
            public int size() {
                return size;
            }
        };
    }
}
