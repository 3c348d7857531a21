package io.otedama.internal;

import java.security.SecureRandom;
import java.util.function.IntFunction;

/**
 * Finds the position of a name in an append-only list, for 9 to 15 bytes per name. Not thread-safe.
 *
 * <p>Clients choose the names, so the hash is a polynomial that is evaluated at a secret point, modulo a prime: no choice of
 * names collides more often than by chance. The secret never affects a result.
 */
public final class NameIndex {
    /** The position of a name that is not in the list. */
    public static final int ABSENT = -1;

    private static final int PRIME_BITS = 61;
    private static final long PRIME = (1L << PRIME_BITS) - 1;
    private static final long POINT = 2 + Math.floorMod(new SecureRandom().nextLong(), PRIME - 2);
    private static final int CHARS_PER_COEFFICIENT = 3;
    private static final int MIN_SLOTS = 16;

    private final IntColumn hashes = new IntColumn();

    /** An open-addressing table of positions plus one. */
    private IntColumn slots = new IntColumn();

    private int mask = MIN_SLOTS - 1;
    private int size;

    /** Returns the position of the name, or {@link #ABSENT}. The function returns the name at a position. */
    public int find(String name, IntFunction<String> names) {
        int hash = hash(name);
        for (int slot = hash & mask; slots.get(slot) != 0; slot = (slot + 1) & mask) {
            int position = slots.get(slot) - 1;
            if (hashes.get(position) == hash && names.apply(position).equals(name)) {
                return position;
            }
        }
        return ABSENT;
    }

    /** Adds the name that was appended to the list. */
    public void add(String name) {
        if (size == mask - mask / 4) {
            mask = 2 * mask + 1;
            slots = new IntColumn();
            for (int position = 0; position < size; position++) {
                insert(position);
            }
        }
        hashes.set(size, hash(name));
        insert(size++);
    }

    private void insert(int position) {
        int slot = hashes.get(position) & mask;
        while (slots.get(slot) != 0) {
            slot = (slot + 1) & mask;
        }
        slots.set(slot, position + 1);
    }

    /** Returns a hash whose collisions a client cannot predict. It differs between processes. */
    public static int hash(String name) {
        long value = name.length();
        for (int i = 0; i < name.length(); ) {
            long coefficient = 0;
            for (int end = Math.min(name.length(), i + CHARS_PER_COEFFICIENT); i < end; i++) {
                coefficient = coefficient << Character.SIZE | name.charAt(i);
            }
            value = timesPoint(value) + coefficient;
        }
        // Similar names give values in arithmetic progression, which could form long runs of slots.
        value = timesPoint(value);
        return (int) timesPoint(value ^ (value >>> (PRIME_BITS / 2)));
    }

    /** Multiplies a value below 2^62. The result is congruent modulo the prime, and exceeds it by 3 at most. */
    private static long timesPoint(long value) {
        long low = value * POINT;
        long high = Math.multiplyHigh(value, POINT);
        long sum = (low & PRIME) + (high << (Long.SIZE - PRIME_BITS) | low >>> PRIME_BITS);
        return (sum & PRIME) + (sum >>> PRIME_BITS);
    }
}
