package io.otedama.test;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.chain.Target;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import io.otedama.pow.Sha256dProofOfWork;

/**
 * A proof of work that takes no work, for tests with a real network's difficulty: SHA-256d of the header, shifted right
 * by as many bits as the low byte of the nonce says. One hash therefore makes a share or block of any difficulty. Block
 * hashes remain plain SHA-256d.
 *
 * <p>Any chain definition can name it as its {@code algorithm} while the test kit is on the class path; {@link
 * MainnetNumbers} is such a chain. Immutable.
 */
@Internal
public final class ShiftedSha256d implements ProofOfWork {
    /** The algorithm's name in settings and chain definitions. */
    public static final String NAME = "sha256d-shifted";

    private static final int HASH_BITS = Hash256.BYTES * Byte.SIZE;

    /** Creates the algorithm. */
    public ShiftedSha256d() {}

    /**
     * Returns a nonce with which every header meets the target. Its three high bytes are zero and may be changed.
     *
     * @throws IllegalArgumentException if the target is below 2
     */
    public static int nonceFor(Target target) {
        int bits = target.toBigInteger().bitLength();
        if (bits < 2) {
            throw new IllegalArgumentException("no shift makes every hash meet the target " + target);
        }
        return HASH_BITS - bits + 1;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public CostClass costClass() {
        return CostClass.CHEAP;
    }

    @Override
    public long shareMultiplier() {
        return 1;
    }

    @Override
    public PowHasher newHasher() {
        PowHasher sha256d = new Sha256dProofOfWork().newHasher();
        return (header, headerOffset, out, outOffset) -> {
            PowHasher.requireRanges(header, headerOffset, out, outOffset);
            int shift = Byte.toUnsignedInt(header[headerOffset + BlockHeader.NONCE_OFFSET]);
            sha256d.hash(header, headerOffset, out, outOffset);
            shiftRight(out, outOffset, shift);
        };
    }

    /** Shifts a little-endian hash in place. */
    private static void shiftRight(byte[] hash, int offset, int bits) {
        for (int i = 0; i < Hash256.BYTES; i++) {
            int from = i + bits / Byte.SIZE;
            int pair = byteAt(hash, offset, from) | byteAt(hash, offset, from + 1) << Byte.SIZE;
            hash[offset + i] = (byte) (pair >>> bits % Byte.SIZE);
        }
    }

    private static int byteAt(byte[] hash, int offset, int index) {
        return index < Hash256.BYTES ? Byte.toUnsignedInt(hash[offset + index]) : 0;
    }
}
