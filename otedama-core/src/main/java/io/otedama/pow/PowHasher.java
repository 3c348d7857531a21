package io.otedama.pow;

import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;

/** Computes proof-of-work hashes of block headers without allocating. Not thread-safe: use one instance per thread. */
@FunctionalInterface
public interface PowHasher {
    /**
     * Writes the 32-byte proof-of-work hash, in internal byte order, to {@code out} at {@code outOffset}.
     *
     * @param header holds the 80 header bytes starting at {@code headerOffset}; not modified
     * @throws IllegalArgumentException if a range is not inside its array; the hasher stays usable
     */
    void hash(byte[] header, int headerOffset, byte[] out, int outOffset);

    /**
     * Checks the array ranges of {@link #hash}, for use by implementations.
     *
     * @throws IllegalArgumentException when one is not inside its array
     */
    static void requireRanges(byte[] header, int headerOffset, byte[] out, int outOffset) {
        if (headerOffset < 0
                || headerOffset > header.length - BlockHeader.BYTES
                || outOffset < 0
                || outOffset > out.length - Hash256.BYTES) {
            throw new IllegalArgumentException(
                    "the 80-byte header range or the 32-byte output range is outside its array");
        }
    }

    /** Returns how many headers {@link #hashAll} hashes in parallel (SIMD lanes); 1 for a scalar hasher. */
    default int lanes() {
        return 1;
    }

    /**
     * Hashes several headers, each starting at offset 0, with the same results as {@link #hash}. This is faster if
     * {@link #lanes} is greater than 1.
     *
     * @param count the number of entries to use in both arrays
     */
    default void hashAll(byte[][] headers, byte[][] out, int count) {
        for (int i = 0; i < count; i++) {
            hash(headers[i], 0, out[i], 0);
        }
    }
}
