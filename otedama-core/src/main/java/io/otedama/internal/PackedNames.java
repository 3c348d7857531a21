package io.otedama.internal;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * A hash table from names to a few bytes each, without an object for each entry. An entry takes about 14 bytes more than its
 * name and value, and is identified by a number. Not thread-safe.
 *
 * <pre>
 *   next in bucket (4) | length of name (2) | length of value (2) | name in UTF-8 | value
 * </pre>
 */
public final class PackedNames {
    /** The number of no entry. */
    public static final int NONE = -1;

    private static final int CHUNK_BITS = 16;
    private static final int CHUNK_BYTES = 1 << CHUNK_BITS;
    private static final int NAME_LENGTH = 4;
    private static final int VALUE_LENGTH = 6;
    private static final int HEADER_BYTES = 8;

    /** Secret, because clients choose the names and could make them collide. */
    private static final long HASH_KEY = ThreadLocalRandom.current().nextLong();

    private final List<ByteBuffer> chunks = new ArrayList<>();
    private int[] buckets = newBuckets(16);
    private int size;

    /** Returns an array of this length that is filled with {@link #NONE}. */
    public static int[] newBuckets(int count) {
        int[] empty = new int[count];
        Arrays.fill(empty, NONE);
        return empty;
    }

    /** Returns a hash code that clients cannot predict. */
    public static int hash(String name) {
        long hash = HASH_KEY;
        for (int i = 0; i < name.length(); i++) {
            hash = (hash ^ name.charAt(i)) * 0x9e37_79b9_7f4a_7c15L;
            hash ^= hash >>> 29;
        }
        return (int) ((hash * (HASH_KEY | 1)) >>> 32);
    }

    /** Returns the newest entry with this name, or {@link #NONE}. */
    public int find(String name) {
        byte[] key = name.getBytes(StandardCharsets.UTF_8);
        int entry = buckets[hash(name) & (buckets.length - 1)];
        while (entry != NONE && !hasName(entry, key)) {
            entry = chunkOf(entry).getInt(offsetOf(entry));
        }
        return entry;
    }

    private boolean hasName(int entry, byte[] key) {
        int from = offsetOf(entry) + HEADER_BYTES;
        return Arrays.equals(chunkOf(entry).array(), from, from + lengthOf(entry, NAME_LENGTH), key, 0, key.length);
    }

    /** Adds an entry whose value is all zeros. It hides any older one with this name. */
    public int add(String name, int valueBytes) {
        byte[] key = name.getBytes(StandardCharsets.UTF_8);
        int bytes = HEADER_BYTES + key.length + valueBytes;
        if (chunks.isEmpty() || chunks.get(chunks.size() - 1).remaining() < bytes) {
            chunks.add(LittleEndian.bytes(CHUNK_BYTES));
        }
        if (size == buckets.length) {
            buckets = newBuckets(2 * size);
            forEach(old -> link(old, name(old)));
        }
        ByteBuffer chunk = chunks.get(chunks.size() - 1);
        int entry = Math.multiplyExact(chunks.size() - 1, CHUNK_BYTES) + chunk.position();
        chunk.putInt(NONE).putChar((char) key.length).putChar((char) valueBytes).put(key);
        chunk.position(chunk.position() + valueBytes);
        link(entry, name);
        size++;
        return entry;
    }

    private void link(int entry, String name) {
        int bucket = hash(name) & (buckets.length - 1);
        chunkOf(entry).putInt(offsetOf(entry), buckets[bucket]);
        buckets[bucket] = entry;
    }

    public String name(int entry) {
        return new String(
                chunkOf(entry).array(),
                offsetOf(entry) + HEADER_BYTES,
                lengthOf(entry, NAME_LENGTH),
                StandardCharsets.UTF_8);
    }

    /** Returns a writable, little-endian view of an entry's value. */
    public ByteBuffer value(int entry) {
        return chunkOf(entry)
                .slice(offsetOf(entry) + HEADER_BYTES + lengthOf(entry, NAME_LENGTH), lengthOf(entry, VALUE_LENGTH))
                .order(ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the number of entries, including hidden ones. */
    public int size() {
        return size;
    }

    /** Visits the entries, including hidden ones, in the order in which they were added. */
    public void forEach(IntConsumer visitor) {
        for (int chunk = 0; chunk < chunks.size(); chunk++) {
            forEachIn(chunk, visitor);
        }
    }

    private void forEachIn(int chunk, IntConsumer visitor) {
        for (int offset = 0; offset < chunks.get(chunk).position(); ) {
            int entry = chunk * CHUNK_BYTES + offset;
            visitor.accept(entry);
            offset += HEADER_BYTES + lengthOf(entry, NAME_LENGTH) + lengthOf(entry, VALUE_LENGTH);
        }
    }

    /**
     * Removes the matching entries, and returns their number. If there are any, the other entries get new numbers. The old
     * memory is freed as they are copied, so that they are never on the heap twice.
     */
    public int removeIf(IntPredicate condition) {
        int[] matches = new int[1];
        forEach(entry -> matches[0] += condition.test(entry) ? 1 : 0);
        if (matches[0] > 0) {
            PackedNames kept = new PackedNames();
            for (int chunk = 0; chunk < chunks.size(); chunk++) {
                forEachIn(chunk, entry -> {
                    if (!condition.test(entry)) {
                        ByteBuffer value = value(entry);
                        kept.value(kept.add(name(entry), value.remaining())).put(value);
                    }
                });
                chunks.set(chunk, ByteBuffer.allocate(0));
            }
            chunks.clear();
            chunks.addAll(kept.chunks);
            buckets = kept.buckets;
            size = kept.size;
        }
        return matches[0];
    }

    private int lengthOf(int entry, int field) {
        return chunkOf(entry).getChar(offsetOf(entry) + field);
    }

    private ByteBuffer chunkOf(int entry) {
        return chunks.get(entry >>> CHUNK_BITS);
    }

    private static int offsetOf(int entry) {
        return entry & (CHUNK_BYTES - 1);
    }
}
