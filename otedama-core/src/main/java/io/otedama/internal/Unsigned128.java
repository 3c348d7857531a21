package io.otedama.internal;

/** Approximates unsigned 128-bit integers, such as work, for statistics and never for credit. Does not allocate. */
public final class Unsigned128 {
    private Unsigned128() {}

    public static double toDouble(long hi, long lo) {
        return (hi < 0 ? hi + 0x1p64 : hi) * 0x1p64 + (lo >>> 1) * 2.0 + (lo & 1);
    }
}
