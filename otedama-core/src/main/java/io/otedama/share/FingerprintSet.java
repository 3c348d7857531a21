package io.otedama.share;

import io.otedama.share.DuplicateFilter.Result;
import java.util.Arrays;

/**
 * A set of uniformly distributed 64-bit fingerprints; one segment of {@link HashSegments}. The table uses open addressing
 * with linear probing. It grows when it is three quarters full, or fifteen sixteenths if it has reached its limit.
 * Zero marks an empty slot, so it cannot be stored.
 */
final class FingerprintSet {
    private static final int MIN_SLOTS = 16;
    private static final long EMPTY = 0;

    private long[] slots = new long[MIN_SLOTS];
    private int size;

    /** The number of slots that {@link #clearSome} has cleared since the set was retired. */
    private int clearedSlots;

    /** Empties the set. It keeps its memory, and grows if that is too little for this many entries. */
    void reset(int capacity) {
        int needed = slotsFor(capacity);
        if (needed > slots.length) {
            slots = new long[needed];
        } else {
            clearSome(slots.length);
        }
        size = 0;
        clearedSlots = 0;
    }

    /**
     * Clears part of a set that is no longer needed; {@link #reset} does the rest. No other method may be called in
     * between.
     *
     * @return true once all slots are cleared
     */
    boolean clearSome(int maxSlots) {
        int to = clearedSlots + Math.min(maxSlots, slots.length - clearedSlots);
        Arrays.fill(slots, clearedSlots, to, EMPTY);
        clearedSlots = to;
        return clearedSlots == slots.length;
    }

    Result add(long fingerprint, boolean hasRoom, long maxSlots) {
        int i = find(fingerprint);
        if (slots[i] == fingerprint) {
            return Result.DUPLICATE;
        }
        if (!hasRoom) {
            return Result.FULL;
        }
        boolean isAtLimit = slots.length >= maxSlots;
        if ((size + 1) * 16L > slots.length * (isAtLimit ? 15L : 12L)) {
            grow((int) (isAtLimit ? slots.length * 9L / 8 : Math.min(slots.length * 2L, maxSlots)));
            i = find(fingerprint);
        }
        slots[i] = fingerprint;
        size++;
        return Result.NEW;
    }

    /**
     * Removes a fingerprint by backward-shift deletion: later entries of the probe run move up, so that no search ends
     * too early.
     *
     * @return false if the fingerprint was not in the set
     */
    boolean remove(long fingerprint) {
        int hole = find(fingerprint);
        if (slots[hole] == EMPTY) {
            return false;
        }
        for (int i = next(hole); slots[i] != EMPTY; i = next(i)) {
            if (Math.floorMod(i - homeSlot(slots[i]), slots.length) >= Math.floorMod(i - hole, slots.length)) {
                slots[hole] = slots[i];
                hole = i;
            }
        }
        slots[hole] = EMPTY;
        size--;
        return true;
    }

    int slots() {
        return slots.length;
    }

    private void grow(int length) {
        long[] old = slots;
        slots = new long[length];
        for (long fingerprint : old) {
            if (fingerprint != EMPTY) {
                slots[find(fingerprint)] = fingerprint;
            }
        }
    }

    /** Returns the fingerprint's slot, or the empty slot where it belongs. */
    private int find(long fingerprint) {
        int i = homeSlot(fingerprint);
        while (slots[i] != EMPTY && slots[i] != fingerprint) {
            i = next(i);
        }
        return i;
    }

    private int next(int slot) {
        return slot + 1 == slots.length ? 0 : slot + 1;
    }

    private int homeSlot(long fingerprint) {
        return (int) ((((fingerprint * 0x9e3779b97f4a7c15L) >>> 32) * slots.length) >>> 32);
    }

    static int slotsFor(int capacity) {
        int slots = MIN_SLOTS;
        while (slots * 3L < capacity * 4L + 4) {
            slots *= 2;
        }
        return slots;
    }
}
