package io.otedama.pow;

import io.otedama.chain.Hash256;
import java.util.Optional;

/**
 * A proof-of-work algorithm over the 80-byte header. Implementations are immutable and have a public no-argument
 * constructor when they are offered through {@link java.util.ServiceLoader}.
 */
public interface ProofOfWork {
    /** Returns the lower-case name used in settings, such as {@code sha256d}. */
    String name();

    /** Returns how expensive one hash is, which decides on which thread shares are validated. */
    CostClass costClass();

    /**
     * Returns the multiplier M in {@code target(d) = floor(D1 * M / d)}, where D1 is the target of difficulty 1. It is
     * 1 for sha256d and 65536 for scrypt. A coin may override it.
     */
    long shareMultiplier();

    /** Creates a hasher for one thread. It may allocate scratch memory, and is never called on the share path. */
    PowHasher newHasher();

    /**
     * Returns a SIMD variant whose hashers have several {@link PowHasher#lanes}, if the JVM and CPU support one. The
     * pool benchmarks it before using it.
     */
    default Optional<ProofOfWork> wide() {
        return Optional.empty();
    }

    /**
     * Returns the algorithm that computes the block hash. On most chains it is double SHA-256, whatever the proof of
     * work.
     */
    default ProofOfWork blockNames() {
        return new Sha256dProofOfWork();
    }

    /** Hashes one header. It creates a new hasher, so use it only on cold paths. */
    default Hash256 hash(byte[] header) {
        byte[] hash = new byte[Hash256.BYTES];
        newHasher().hash(header, 0, hash, 0);
        return Hash256.ofInternal(hash);
    }

    /** The cost of one hash, which decides where shares are validated. */
    enum CostClass {
        /**
         * A few microseconds: validated on the event loop that decoded the share, since a thread handoff would cost
         * more.
         */
        CHEAP,
        /** Slower than that: validated by the pipeline's parallel validator threads. */
        EXPENSIVE
    }
}
