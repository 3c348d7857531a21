package io.otedama.payout;

import io.otedama.chain.Target;
import io.otedama.chain.Work;
import java.math.BigInteger;
import java.util.Arrays;

/**
 * A cache of PPLNS share scores, {@code floor(work · 2^96 / network work)}. The division is slow and allocates, but a
 * pool uses few distinct difficulties. Nothing is evicted until the table is full. Not thread-safe.
 */
final class ScoreTable {
    /** A share at the network difficulty has a score of one, scaled by 2^96; easier shares score less. */
    static final int SCALE_BITS = 96;

    private static final int SLOTS = 4096;

    /** The maximum number of cached scores. One more clears the table. */
    static final int MAX_ENTRIES = SLOTS / 4 * 3;

    private final long[] workHi = new long[SLOTS];
    private final long[] workLo = new long[SLOTS];
    private final int[] bits = new int[SLOTS]; // 0 is not a valid target, so it marks an empty slot.
    private final long[] scoreHi = new long[SLOTS];
    private final long[] scoreLo = new long[SLOTS];
    private int entries;
    private int currentSlot;

    /** Looks up or computes a share's score, which {@link #hi()} and {@link #lo()} then return. */
    void lookUp(CreditedShare share) {
        long mixed = (share.workLo() * 0x9E3779B97F4A7C15L + share.workHi()) * 0xBF58476D1CE4E5B9L + share.bits();
        int slot = (int) (mixed ^ mixed >>> 32) & SLOTS - 1;
        while (bits[slot] != 0) {
            if (bits[slot] == share.bits() && workLo[slot] == share.workLo() && workHi[slot] == share.workHi()) {
                currentSlot = slot;
                return;
            }
            slot = slot + 1 & SLOTS - 1;
        }
        if (entries == MAX_ENTRIES) {
            Arrays.fill(bits, 0);
            entries = 0;
        }
        compute(slot, share);
        entries++;
        currentSlot = slot;
    }

    private void compute(int slot, CreditedShare share) {
        BigInteger network = networkWork(share.bits()).toBigInteger();
        BigInteger work = new Work(share.workHi(), share.workLo()).toBigInteger();
        Work score = Work.of(work.shiftLeft(SCALE_BITS).divide(network));
        bits[slot] = share.bits();
        workHi[slot] = share.workHi();
        workLo[slot] = share.workLo();
        scoreHi[slot] = score.hi();
        scoreLo[slot] = score.lo();
    }

    static Work networkWork(int compactBits) {
        return Work.of(Target.ofCompact(compactBits));
    }

    long hi() {
        return scoreHi[currentSlot];
    }

    long lo() {
        return scoreLo[currentSlot];
    }
}
