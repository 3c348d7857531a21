package io.otedama.stratum.client;

import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A job of either protocol, as a hashing thread needs it; a {@link WorkUnit} builds block headers from it. Immutable.
 * Unsigned 32-bit fields are {@code int}s with the same bits.
 */
public interface MinerJob {
    /** Number of the connection it came over; shares for it can be submitted over that one only. */
    long connection();

    Hash256 previousBlock();

    /** The block version before any bit is rolled. */
    int version();

    /** Bits of the version that may be rolled; 0 when none. */
    int versionMask();

    /** Compact network target. */
    int bits();

    /** Seconds since 1970, unsigned 32 bit, as the server proposed it. */
    int time();

    /** The share target. */
    Target target();

    /** The network target; a hash that meets it is a block. */
    Target networkTarget();

    /** The fixed merkle root, or null if it is computed from the coinbase. */
    @Nullable
    Hash256 merkleRoot();

    /** Bytes of the coinbase that the miner chooses; 0 when there are none. */
    int extranonceSize();

    /**
     * The coinbase without witness, with the miner's extranonce set to zero. A new array; empty if the merkle root is
     * fixed.
     */
    byte[] coinbaseFrame();

    /** The offset of the miner's extranonce in the coinbase. */
    int extranonceOffset();

    /** The coinbase's merkle branch, from the leaves up. */
    List<Hash256> merkleBranch();

    /** The version of a header that carries {@code versionBits}; bits outside the mask are ignored. */
    default int rolledVersion(int versionBits) {
        return (version() & ~versionMask()) | (versionBits & versionMask());
    }

    /** How many different extranonces there are; {@link Long#MAX_VALUE} when that does not fit. */
    default long extranonceCount() {
        return extranonceSize() >= 8 ? Long.MAX_VALUE : 1L << (8 * extranonceSize());
    }
}
