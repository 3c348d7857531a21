package io.otedama.pipeline;

import io.otedama.annotation.Internal;
import io.otedama.chain.BlockHeader;
import io.otedama.chain.Hash256;
import io.otedama.internal.Log;
import io.otedama.pow.PowHasher;
import io.otedama.pow.ProofOfWork;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import org.slf4j.event.Level;

/**
 * Benchmarks whether an algorithm is faster on this host when it hashes several headers at once (SIMD). The {@code
 * hashedTogether} fact of the {@code pipeline} health check reports the result.
 */
@Internal
public final class HashTrial {
    private static final Log LOG = Log.of(HashTrial.class);

    /** The first few hundred rounds only warm up the JIT compiler. */
    private static final int ROUNDS = 1_000;

    private static final long MAX_DURATION_NS = 15_000_000_000L;

    /** The minimum speedup for using SIMD. At this gain it is faster even with only half of its lanes filled. */
    private static final double MIN_SPEEDUP = 2;

    private final PowHasher scalar;
    private final PowHasher simd;
    private final byte[][] headers;
    private final byte[][] hashes;
    private final byte[] hash = new byte[Hash256.BYTES];

    private HashTrial(PowHasher scalar, PowHasher simd) {
        this.scalar = scalar;
        this.simd = simd;
        this.headers = new byte[simd.lanes()][BlockHeader.BYTES];
        this.hashes = new byte[simd.lanes()][Hash256.BYTES];
    }

    /**
     * Returns the faster implementation of an algorithm, which takes a few seconds if there are two. If their hashes
     * differ, the scalar one is used.
     */
    public static ProofOfWork quickest(ProofOfWork algorithm) {
        Optional<ProofOfWork> simd = algorithm.wide();
        if (simd.isEmpty()) {
            return algorithm;
        }
        try {
            HashTrial trial = new HashTrial(algorithm.newHasher(), simd.get().newHasher());
            double speedup = trial.speedup();
            boolean used = speedup >= MIN_SPEEDUP;
            LOG.atLevel(used ? Level.INFO : Level.DEBUG)
                    .log(
                            "{}: hashing {} headers at once (SIMD) is {} times as fast as hashing them one by one{}",
                            algorithm.name(),
                            trial.headers.length,
                            String.format(Locale.ROOT, "%.1f", speedup),
                            used ? "" : ", which is too little to enable it");
            return used ? simd.get() : algorithm;
        } catch (RuntimeException | LinkageError e) {
            LOG.warn("{}: SIMD hashing failed on this host; falling back to one header at a time", algorithm.name(), e);
            return algorithm;
        }
    }

    /**
     * Returns the speedup of SIMD over scalar hashing. It compares the fastest runs, so that other load on the host
     * does not distort the result.
     */
    private double speedup() {
        Random random = new Random();
        long simdNs = Long.MAX_VALUE;
        long scalarNs = Long.MAX_VALUE;
        long trialStartNs = System.nanoTime();
        for (int i = 0; i < ROUNDS && System.nanoTime() - trialStartNs < MAX_DURATION_NS; i++) {
            for (byte[] header : headers) {
                random.nextBytes(header);
            }
            int lane = i % headers.length;
            long start = System.nanoTime();
            simd.hashAll(headers, hashes, headers.length);
            long middle = System.nanoTime();
            scalar.hash(headers[lane], 0, hash, 0);
            scalarNs = Math.min(scalarNs, System.nanoTime() - middle);
            simdNs = Math.min(simdNs, middle - start);
            if (!Arrays.equals(hash, hashes[lane])) {
                throw new IllegalStateException("the SIMD and scalar hashes differ");
            }
        }
        return (double) headers.length * scalarNs / simdNs;
    }
}
